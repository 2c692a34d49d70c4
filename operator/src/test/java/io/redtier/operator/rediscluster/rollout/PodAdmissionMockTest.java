package io.redtier.operator.rediscluster.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.EventBuilder;
import io.fabric8.kubernetes.api.model.EventListBuilder;
import io.fabric8.kubernetes.api.model.LimitRangeList;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.ResourceQuotaListBuilder;
import io.fabric8.kubernetes.api.model.Status;
import io.fabric8.kubernetes.api.model.StatusBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.http.BasicBuilder;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.Interceptor;
import io.fabric8.kubernetes.client.server.mock.EnableKubernetesMockClient;
import io.fabric8.kubernetes.client.server.mock.KubernetesMockServer;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.ManualClock;
import io.redtier.operator.admission.Namespaces;
import io.redtier.operator.rediscluster.Specs;
import io.redtier.operator.rediscluster.memory.ClusterMemory;
import io.redtier.operator.rediscluster.rollout.RejectedPods.Rejection;
import io.redtier.operator.rediscluster.rollout.RollingUpdate.Restart;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** The checks before a pod is deleted, and the rollback when its replacement is rejected anyway. */
@EnableKubernetesMockClient(https = false)
class PodAdmissionMockTest {

    private static final String NAMESPACE = "/api/v1/namespaces/shop/";
    private static final String TOO_LARGE =
            "pods \"shop-0\" is forbidden: maximum memory usage per Container is 1Gi, but limit is 2Gi";
    private static final String OUTAGE =
            "Internal error occurred: failed calling webhook \"policy.example.com\": connection refused";
    private static final Restart RESTART = new Restart(RollingSets.pod("shop", 0, false), "outdated");

    KubernetesMockServer server;
    KubernetesClient client;

    private final RedisCluster cluster = Specs.standalone();
    private final ManualClock clock = new ManualClock(RollingSets.NOW);
    private final StatefulSet proven = decide(
            wanted("1Gi"),
            decide(wanted("1Gi"), null, RolloutProgress.none()),
            new RolloutProgress(Optional.empty(), Set.of("shop")));
    private final StatefulSet onTrial = decide(wanted("2Gi"), proven, RolloutProgress.none());

    @Test
    void keepsAPodWhoseReplacementIsRejected() {
        quota("8Gi");
        dryRun(403, TOO_LARGE);

        assertThat(check(proven).ofTemplate(wanted("2Gi"), proven)).contains(TOO_LARGE);
        assertThat(check(onTrial).ofStep(RESTART).orElseThrow()).contains(TOO_LARGE, "spec.resources");
    }

    @Test
    void checksAPodWithTheClaimThatTheEditAdds() throws Exception {
        quota("8Gi");
        dryRun(409, "pods \"shop-0\" already exists");
        StatefulSet persistent = wanted("2Gi");
        persistent
                .getSpec()
                .setVolumeClaimTemplates(
                        List.of(Serialization.unmarshal("metadata: {name: data}", PersistentVolumeClaim.class)));

        assertThat(check(proven).ofTemplate(persistent, proven)).isEmpty();

        assertThat(server.getLastRequest().getUtf8Body()).contains("\"claimName\":\"data-shop-0\"");
    }

    @Test
    void aTakenNameMeansThatAdmissionHasPassed() {
        quota("8Gi");
        dryRun(409, "pods \"shop-0\" already exists");

        assertThat(check(onTrial).ofStep(RESTART)).isEmpty();
    }

    @Test
    void checksTheQuotaWithoutThePermissionForDryRuns() {
        quota("1536Mi");
        denyAll("pods?dryRun=All");

        assertThat(check(onTrial).ofStep(RESTART).orElseThrow()).contains("exceeded quota: team", "limits.memory=2Gi");
    }

    @Test
    void continuesWithoutAnyPermission() {
        denyAll("pods?dryRun=All", "limitranges", "resourcequotas");

        assertThat(check(onTrial).ofStep(RESTART)).isEmpty();
    }

    @Test
    void sendsNoRequestForAnUnchangedTemplateOrWhenTurnedOff() {
        assertThat(check(proven).ofTemplate(wanted("1Gi"), proven)).isEmpty();
        cluster.getMetadata().setAnnotations(Map.of(ReplacementCheck.SKIP, "true"));
        assertThat(check(proven).ofTemplate(wanted("2Gi"), proven)).isEmpty();
        assertThat(check(onTrial).ofStep(RESTART)).isEmpty();

        assertThat(server.getRequestCount()).isZero();
    }

    @Test
    void rollsBackWhenOnlyTheControllerIsRejected() {
        server.expect()
                .post()
                .withPath(NAMESPACE + "pods?dryRun=All")
                .andReturn(201, pod())
                .always();
        server.expect()
                .get()
                .withPath(NAMESPACE + "events?fieldSelector=involvedObject.uid%3Ds1")
                .andReturn(
                        200,
                        new EventListBuilder()
                                .withItems(new EventBuilder()
                                        .withReason("FailedCreate")
                                        .withMessage("create Pod shop-0 in StatefulSet shop failed error: denied")
                                        .build())
                                .build())
                .always();

        Optional<String> failure =
                Rollout.of(cluster, List.of(onTrial), List.of()).failure(missing(onTrial), Set.of());

        assertThat(failure).contains("denied");
        assertThat(decide(wanted("2Gi"), onTrial, new RolloutProgress(failure, Set.of()))
                        .getSpec()
                        .getTemplate())
                .isEqualTo(proven.getSpec().getTemplate());
    }

    @Test
    void reportsARejectedPodOfTheProvenTemplateWithoutARollback() {
        dryRun(403, TOO_LARGE);

        List<Rejection> rejections = missing(proven);

        assertThat(rejections).extracting(Rejection::message).containsExactly(TOO_LARGE);
        assertThat(Rollout.of(cluster, List.of(proven), List.of()).failure(rejections, Set.of()))
                .isEmpty();
    }

    @Test
    void aSlowDryRunPassesTheInterceptorsOnceAndIsNotDueAgain() {
        dryRun(500, OUTAGE);
        AtomicInteger requests = new AtomicInteger();
        Interceptor slow = new Interceptor() {
            @Override
            public void before(BasicBuilder builder, HttpRequest request, RequestTags tags) {
                requests.incrementAndGet();
                clock.advance(Duration.ofSeconds(20));
            }
        };
        RejectedPods rejected = new RejectedPods(new ClusterMemory(), clock);
        try (KubernetesClient retrying = new KubernetesClientBuilder()
                .withConfig(new ConfigBuilder(client.getConfiguration())
                        .withRequestRetryBackoffLimit(3)
                        .build())
                .withHttpClientBuilderConsumer(builder -> builder.addOrReplaceInterceptor("slow", slow))
                .build()) {
            assertThat(rejected.of(cluster, List.of(proven), List.of(), retrying))
                    .isEmpty();
            clock.advance(Duration.ofSeconds(15));

            assertThat(rejected.of(cluster, List.of(proven), List.of(), retrying))
                    .hasSize(1);
            assertThat(rejected.of(cluster, List.of(proven), List.of(), retrying))
                    .hasSize(1);
        }

        assertThat(requests).hasValue(1);
        assertThat(server.getRequestCount()).isEqualTo(1);
    }

    @Test
    void quotesAnUnavailableWebhookWithoutARollback() {
        dryRun(500, OUTAGE);

        List<Rejection> rejections = missing(onTrial);

        assertThat(rejections).extracting(Rejection::message).containsExactly(OUTAGE);
        assertThat(Rollout.of(cluster, List.of(onTrial), List.of()).failure(rejections, Set.of()))
                .isEmpty();
    }

    private List<Rejection> missing(StatefulSet set) {
        RejectedPods rejected = new RejectedPods(new ClusterMemory(), clock);
        assertThat(rejected.of(cluster, List.of(set), List.of(), client))
                .as("the quota of the deleted pod may not be released yet")
                .isEmpty();
        clock.advance(Duration.ofSeconds(15));
        return rejected.of(cluster, List.of(set), List.of(), client);
    }

    private ReplacementCheck check(StatefulSet set) {
        return new ReplacementCheck(cluster, List.of(set), List.of(pod()), client);
    }

    private void dryRun(int code, String message) {
        server.expect()
                .post()
                .withPath(NAMESPACE + "pods?dryRun=All")
                .andReturn(code, status(code, message))
                .always();
    }

    private void denyAll(String... paths) {
        for (String path : paths) {
            server.expect()
                    .withPath(NAMESPACE + path)
                    .andReturn(403, status(403, "User \"operator\" cannot use resource \"" + path + "\""))
                    .always();
        }
    }

    private void quota(String hard) {
        server.expect()
                .get()
                .withPath(NAMESPACE + "limitranges")
                .andReturn(200, new LimitRangeList())
                .always();
        server.expect()
                .get()
                .withPath(NAMESPACE + "resourcequotas")
                .andReturn(
                        200,
                        new ResourceQuotaListBuilder()
                                .withItems(Namespaces.quota(
                                        "team",
                                        "status: {used: {limits.memory: 1Gi}, hard: {limits.memory: " + hard + "}}"))
                                .build())
                .always();
    }

    private static Status status(int code, String message) {
        return new StatusBuilder().withCode(code).withMessage(message).build();
    }

    private static StatefulSet decide(StatefulSet wanted, StatefulSet actual, RolloutProgress progress) {
        return TemplateRollback.decide(wanted, Optional.ofNullable(actual), progress, "", false);
    }

    private static StatefulSet wanted(String limit) {
        return Serialization.unmarshal("""
                metadata:
                  {name: shop, namespace: shop, uid: s1, generation: 1,
                   ownerReferences: [{apiVersion: redtier.io/v1alpha1, kind: RedisCluster, name: shop, uid: c1, controller: true}]}
                spec:
                  replicas: 1
                  template:
                    metadata: {labels: {app: shop}}
                    spec: {containers: [{name: redis, resources: {limits: {memory: %s}}}]}
                """.formatted(limit), StatefulSet.class);
    }

    private static Pod pod() {
        return Serialization.unmarshal("""
                metadata: {name: shop-0, ownerReferences: [{uid: s1}]}
                spec: {containers: [{name: redis, resources: {limits: {memory: 1Gi}}}]}
                """, Pod.class);
    }
}
