package io.redtier.operator.policy;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.apps.DeploymentBuilder;
import io.redtier.crds.policy.CachePolicy;
import io.redtier.runtime.contract.InstanceReport;
import io.redtier.runtime.contract.KeySchema;
import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.document.PolicyDocuments;
import io.redtier.runtime.document.Workload;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import redis.clients.jedis.Jedis;

/** {@code Enforced} follows the ready pods. The clock of the reports stands still, so no periodic read is ever due. */
@ExtendWith(PolicyWorldExtension.class)
class ReadyPodsMockTest {
    private static PolicyWorld world;

    @BeforeAll
    static void stopTheClock(PolicyWorld started) {
        world = started;
        world.restartOperator(Clock.fixed(Instant.now(), ZoneOffset.UTC));
    }

    @ParameterizedTest
    @CsvSource({"Deployment, 'group: apps'", "Rollout, 'group: argoproj.io, selector: {matchLabels: {app: x}}'"})
    void aPodIsAwaitedAsSoonAsItIsReadyAndNoOtherPodReportsForIt(String kind, String fields) {
        String namespace = kind.toLowerCase(Locale.ROOT);
        Workload workload = new Workload(namespace, kind, "catalog");
        world.objects().shop(namespace);
        for (String pod : new String[] {"first", "silent", "starting"}) {
            world.client().resource("""
                    apiVersion: v1
                    kind: Pod
                    metadata: {namespace: %s, name: %s, labels: {app: x}}
                    spec: {containers: [{name: app, image: none}]}
                    """.formatted(namespace, pod)).create();
        }
        world.objects().apply(CachePolicy.class, """
                metadata: {namespace: %s, name: catalog}
                spec:
                  clusterRef: {name: redis}
                  targetRefs: [{kind: %s, name: catalog, %s}]
                  keyPrefix: "%s:"
                  caches: {products: {ttl: 1h}}
                """.formatted(namespace, kind, fields, namespace));
        world.condition(namespace, "catalog", "Enforced", "NotReported");

        report(workload, "first");
        becomeReady(namespace, "first", 1);
        assertThat(world.condition(namespace, "catalog", "Enforced", "Enforced"))
                .contains("the only instance");

        report(workload, "starting");
        becomeReady(namespace, "silent", 2);
        assertThat(world.condition(namespace, "catalog", "Enforced", "NotYetLoaded"))
                .contains("2 of 3 instances", "no report from silent");
        world.assertRightsSuffice();
    }

    @ParameterizedTest
    @CsvSource({"Deployment, apps", "CronJob, batch"})
    void aReadyPodWithoutItsSidecarPreventsEnforced(String kind, String group) {
        String namespace = "missed-" + group;
        world.objects().shop(namespace);
        world.client().resource("""
                apiVersion: batch/v1
                kind: CronJob
                metadata: {namespace: %s, name: catalog}
                spec:
                  schedule: "0 6 * * *"
                  jobTemplate: {spec: {template: {spec: {restartPolicy: Never, containers: [{name: app, image: none}]}}}}
                """.formatted(namespace)).create();
        world.client().resource("""
                apiVersion: v1
                kind: Pod
                metadata: {namespace: %s, name: missed, labels: {app: x, job-name: catalog-29000000, redtier.io/inject: "true"}}
                spec: {containers: [{name: app, image: none}]}
                """.formatted(namespace)).create();
        becomeReady(namespace, "missed", 0);
        world.objects().apply(CachePolicy.class, """
                metadata: {namespace: %s, name: catalog}
                spec:
                  clusterRef: {name: redis}
                  targetRefs: [{kind: %s, name: catalog, group: %s}]
                  keyPrefix: "%s:"
                  caches: {products: {ttl: 1h}}
                """.formatted(namespace, kind, group, namespace));
        if (kind.equals("Deployment")) {
            world.condition(namespace, "catalog", "Enforced", "NotReported");
            report(new Workload(namespace, kind, "catalog"), "missed");
            becomeReady(namespace, "missed", 1);
        }

        assertThat(world.condition(namespace, "catalog", "Enforced", "NotYetLoaded"))
                .contains("no sidecar in missed");
    }

    private static void report(Workload workload, String pod) {
        try (Jedis redis = world.redis().connect()) {
            PolicyDocument document = PolicyDocuments.read(
                    redis.get(KeySchema.policyKey(workload)).getBytes(StandardCharsets.UTF_8));
            InstanceReport report =
                    CurrentReports.of(pod, document.generation(), document.revision(), null, Map.of(), Map.of());
            redis.hset(KeySchema.reportsKey(workload), pod, report.write());
        }
    }

    private static void becomeReady(String namespace, String name, int readyReplicas) {
        world.client().pods().inNamespace(namespace).withName(name).editStatus(pod -> new PodBuilder(pod)
                .withNewStatus()
                .addNewCondition()
                .withType("Ready")
                .withStatus("True")
                .endCondition()
                .endStatus()
                .build());
        world.client()
                .apps()
                .deployments()
                .inNamespace(namespace)
                .withName("catalog")
                .editStatus(deployment -> new DeploymentBuilder(deployment)
                        .withNewStatus()
                        .withReadyReplicas(readyReplicas)
                        .endStatus()
                        .build());
    }
}
