package io.redtier.operator.webhook;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.quarkus.runtime.StartupEvent;
import io.redtier.operator.WebhookFiles;
import io.redtier.operator.admission.NamespaceLimitsCache;
import io.redtier.operator.policy.PolicyWorld;
import io.redtier.operator.policy.PolicyWorldExtension;
import io.smallrye.config.PropertiesConfigSource;
import io.smallrye.config.SmallRyeConfigBuilder;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.util.Base64;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The policies that the pods of CronJobs and Jobs get. */
@ExtendWith(PolicyWorldExtension.class)
class CronJobMockTest {

    private static final String JOB_SPEC =
            "{template: {spec: {restartPolicy: Never, containers: [{name: app, image: none}]}}}";

    private final WebhookFiles files = WebhookFiles.create();
    private final PolicyWorld world;
    private final KubernetesClient client;
    private WebhookServer server;
    private String namespace;

    CronJobMockTest(PolicyWorld world) {
        this.world = world;
        this.client = world.client();
    }

    @AfterEach
    void stop() {
        server.close();
        world.assertRightsSuffice();
    }

    @Test
    void theFirstRunAndManualRunsGetThePoliciesOfTheCronJob() throws IOException {
        start("scheduled", client);
        policy("{group: batch, kind: CronJob, name: digest}");
        world.condition(namespace, "mails", "Accepted", "TargetNotFound");
        HasMetadata cronJob = cronJob();

        assertThat(world.condition(namespace, "mails", "Enforced", "Enforced"))
                .contains("published for the next run of CronJob scheduled/digest");
        assertThat(client.configMaps()
                        .inNamespace(namespace)
                        .withName("cronjob-digest-redtier")
                        .get())
                .isNotNull();
        assertThat(client.secrets()
                        .inNamespace(namespace)
                        .withName("cronjob-digest-redtier-binding")
                        .get())
                .isNotNull();
        assertThat(patch(job("digest-29000000", owner(cronJob, true)), "true"))
                .contains(
                        "\"cronjob-digest-redtier\"",
                        "cronjob-digest-redtier-binding",
                        "/spec/initContainers",
                        "\"restartPolicy\":\"Always\"");
        assertThat(patch(job("manual", owner(cronJob, false)), "mount")).contains("\"cronjob-digest-redtier\"");
    }

    @Test
    void aJobWithoutACronJobOrWithAPolicyIsItsOwnWorkload() throws IOException {
        start("single", client);
        HasMetadata cronJob = cronJob();
        policy("{group: batch, kind: Job, name: manual, selector: {matchLabels: {job-name: manual}}}");

        assertThat(patch(job("digest-29000000", ""), "true")).contains("\"job-digest-29000000-redtier\"");
        assertThat(patch(job("manual", owner(cronJob, true)), "true")).contains("\"job-manual-redtier\"");
    }

    @Test
    void aFailedLookupDeniesOnlyAPodThatRequiresItsSidecar() throws IOException {
        start("unknown", null);
        HasMetadata job = job("manual", "");

        JsonNode optional = review("/inject", job, "true");
        assertThat(optional.path("allowed").asBoolean()).isTrue();
        assertThat(optional.path("warnings").toString()).contains("cannot look up the owner of Job unknown/manual");
        assertThat(review("/required/pod", job, "required")
                        .at("/status/message")
                        .asText())
                .contains("cannot look up the owner");
    }

    /** @param forLookups null makes every lookup fail */
    private void start(String name, KubernetesClient forLookups) {
        namespace = name;
        world.objects().shop(namespace);
        InjectionSettings settings = new SmallRyeConfigBuilder()
                .withMapping(InjectionSettings.class)
                .withSources(new PropertiesConfigSource(files.settings(), "test", 200))
                .build()
                .getConfigMapping(InjectionSettings.class);
        InjectionRoute route = new InjectionRoute(
                new AdmissionReviews(settings, client.getKubernetesSerialization()),
                new NamespaceLimitsCache(client, Clock.systemUTC()),
                new JobOwners(forLookups),
                settings);
        server = new WebhookServer(route, settings, "127.0.0.1");
        server.start(new StartupEvent());
        eventually().until(() -> server.problem().isEmpty());
    }

    private void policy(String target) {
        client.resource("""
                apiVersion: redtier.io/v1
                kind: CachePolicy
                metadata: {namespace: %1$s, name: mails}
                spec: {clusterRef: {name: redis}, targetRefs: [%2$s], keyPrefix: "%1$s:", caches: {users: {ttl: 1h}}}
                """.formatted(namespace, target)).create();
    }

    private HasMetadata cronJob() {
        return client.resource("""
                apiVersion: batch/v1
                kind: CronJob
                metadata: {namespace: %s, name: digest}
                spec: {schedule: "0 6 * * *", jobTemplate: {spec: %s}}
                """.formatted(namespace, JOB_SPEC)).create();
    }

    private HasMetadata job(String name, String owner) {
        return client.resource("""
                apiVersion: batch/v1
                kind: Job
                metadata: {namespace: %s, name: %s, ownerReferences: [%s]}
                spec: %s
                """.formatted(namespace, name, owner, JOB_SPEC)).create();
    }

    private static String owner(HasMetadata owner, boolean controller) {
        return """
                {"apiVersion": "batch/v1", "kind": "%s", "name": "%s", "uid": "%s", "controller": %s}
                """.formatted(
                owner.getKind(),
                owner.getMetadata().getName(),
                owner.getMetadata().getUid(),
                controller).strip();
    }

    private String patch(HasMetadata job, String label) throws IOException {
        return new String(
                Base64.getDecoder()
                        .decode(review("/inject", job, label).path("patch").asText()),
                StandardCharsets.UTF_8);
    }

    /** The pod has an annotation that was copied from the pod of another CronJob. */
    private JsonNode review(String path, HasMetadata job, String label) throws IOException {
        String answer = new ApiServerMock(files.port(), files.certificate())
                .post(path, """
                {"request": {"uid": "1", "namespace": "%s", "object": {
                  "apiVersion": "v1", "kind": "Pod",
                  "metadata": {
                    "labels": {"redtier.io/inject": "%s"},
                    "annotations": {"redtier.io/api": "true", "redtier.io/cron-job": "other"},
                    "ownerReferences": [%s]},
                  "spec": {"restartPolicy": "Never", "containers": [{"name": "app"}]}}}}
                """.formatted(namespace, label, owner(job, true)));
        return new ObjectMapper().readTree(answer).path("response");
    }
}
