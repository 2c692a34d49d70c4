package io.redtier.operator.policy;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.PodBuilder;
import io.micrometer.core.instrument.Gauge;
import io.redtier.crds.policy.CachePolicy;
import io.redtier.crds.policy.CacheStatus;
import io.redtier.crds.policy.PolicyStatus;
import io.redtier.crds.policy.RateLimitPolicy;
import io.redtier.runtime.contract.InstanceReport;
import io.redtier.runtime.contract.InstanceReport.CacheCounts;
import io.redtier.runtime.contract.KeySchema;
import io.redtier.runtime.document.Features;
import io.redtier.runtime.document.LoadLimit;
import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.document.PolicyDocuments;
import io.redtier.runtime.document.Workload;
import io.redtier.testredis.Slow;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import redis.clients.jedis.Jedis;

/** What becomes of the reports of instances, which are written here as the library writes them. */
@ExtendWith(PolicyWorldExtension.class)
class EnforcedMockTest {

    private static final String NAMESPACE = "enforced";

    private final PolicyWorld world;
    private final PolicyObjects objects;

    EnforcedMockTest(PolicyWorld world) {
        this.world = world;
        this.objects = world.objects();
    }

    @AfterEach
    void theControllersDoOnlyWhatTheChartGrants() {
        world.assertRightsSuffice();
    }

    @Test
    void aPolicyIsEnforcedWhenEveryInstanceHasLoadedIt() {
        objects.shop(NAMESPACE);
        objects.cachePolicy(NAMESPACE, "catalog", "{name: redis}", "enforced:", "caches: {products: {ttl: 1h}}");
        PolicyDocument first = world.published(NAMESPACE);
        world.condition(NAMESPACE, "catalog", "Enforced", "NotReported");

        try (Jedis redis = world.redis().connect()) {
            // One command: between two, the operator could find the policy enforced by a single instance.
            redis.hset(
                    KeySchema.reportsKey(first.workload()),
                    Map.of("one", reportJson("one", first, null), "two", reportJson("two", first, null)));
        }
        world.condition(NAMESPACE, "catalog", "Enforced", "Enforced");
        assertThat(status().getInstances().getSummary()).isEqualTo("2/2");
        assertThat(status().getHitRatePercent()).isEqualTo(90);
        assertThat(status().getCaches()).singleElement().satisfies(cache -> {
            assertThat(cache.getName()).isEqualTo("products");
            assertThat(cache.getHitRatePercent()).isEqualTo(90);
            assertThat(cache.getReads()).isEqualTo(20);
        });
        world.event(NAMESPACE, "catalog", "PolicyEnforced", "all 2 instances");

        objects.cachePolicy(NAMESPACE, "catalog", "{name: redis}", "enforced:", "caches: {products: {ttl: 5m}}");
        PolicyDocument second = world.published(NAMESPACE, first.generation() + 1);
        report("one", second, null);
        report("two", first, "caches.products: odd");
        world.eventually("the one that lags is named", () -> assertThat(
                        world.condition(NAMESPACE, "catalog", "Enforced", "NotYetLoaded"))
                .contains("1 of 2 instances", "two runs generation " + first.generation(), "caches.products: odd"));

        report("two", second, null);
        assertThat(world.condition(NAMESPACE, "catalog", "Enforced", "Enforced"))
                .contains(second.revision());
    }

    @Test
    void theStatusShowsRejectedLoadsAndTheInstancesThatIgnoreTheLimit() {
        String namespace = "bounded";
        objects.shop(namespace);
        objects.cachePolicy(
                namespace,
                "catalog",
                "{name: redis}",
                "bounded:",
                "caches: {products: {ttl: 1h, loadLimit: {maxConcurrent: 4}}}");
        PolicyDocument document = world.published(namespace);
        assertThat(document.caches().get("products").loadLimit()).isEqualTo(LoadLimit.of(4));
        InstanceReport current = new InstanceReport(
                "new",
                document.generation(),
                document.revision(),
                null,
                Map.of("products", new CacheCounts(0, 50, 10, 0, 0, Map.of(), Map.of(), 4, 15, 25, 0, 7, false)),
                Map.of(),
                Set.of(),
                List.of(),
                Map.of(),
                null,
                Features.SUPPORTED,
                Map.of(),
                List.of(),
                List.of());
        try (Jedis redis = world.redis().connect()) {
            redis.hset(KeySchema.reportsKey(document.workload()), Map.of("new", current.write()));
        }

        world.condition(namespace, "catalog", "Enforced", "Enforced");
        CacheStatus cache = world.client()
                .resources(CachePolicy.class)
                .inNamespace(namespace)
                .withName("catalog")
                .get()
                .getStatus()
                .getCaches()
                .get(0);
        assertThat(List.of(cache.getLoadsInFlight(), cache.getSharedLoads(), cache.getRejectedLoads()))
                .containsExactly(4L, 15L, 25L);
        assertThat(cache.getSkippedValues()).isEqualTo(7);
        world.eventually("the alert has its metric", () -> assertThat(world.metrics()
                        .find("redtier.policy.cache.rejected.loads")
                        .tag("namespace", namespace)
                        .gauges())
                .extracting(Gauge::value)
                .containsExactly(25.0));
    }

    @Test
    void anAcceptedPolicySaysWhatItDoesNotDo() {
        String namespace = "warned";
        Workload workload = new Workload(namespace, "Deployment", "catalog");
        objects.shop(namespace);
        objects.limitPolicy(namespace, "per-ip", 10);
        PolicyDocument document = published(workload);
        try (Jedis redis = world.redis().connect()) {
            InstanceReport report = new InstanceReport(
                    "one",
                    document.generation(),
                    document.revision(),
                    null,
                    Map.of(),
                    Map.of(),
                    Set.of(),
                    List.of("10.244.1.7"),
                    Map.of(),
                    null,
                    Set.of(),
                    Map.of(),
                    List.of(),
                    List.of());
            redis.hset(KeySchema.reportsKey(workload), "one", report.write());
        }
        assertThat(world.condition(RateLimitPolicy.class, namespace, "per-ip", "ClientsCountAsOne", "ProxyNotTrusted"))
                .contains("spec.limits.per-ip", "(10.244.1.7)");
        world.event(namespace, "per-ip", "ClientsCountAsOne", "redtier.io/trusted-proxies");

        objects.cachePolicy(
                namespace, "pages", "{name: redis}", "warned:", "caches: {all: {ttl: 1h, http: {paths: [/api/.*]}}}");
        assertThat(world.condition(namespace, "pages", "PathsNeverMatch", "ForeignSyntax"))
                .contains("use \"/api/**\"");
        world.condition(namespace, "pages", "Accepted", "Accepted");
    }

    /** @param readyPods where such a workload says how many of its pods are ready */
    @ParameterizedTest(name = "{0}")
    @CsvSource({"Deployment, readyReplicas", "StatefulSet, readyReplicas", "DaemonSet, numberReady"})
    @Slow
    void aReadyPodThatDoesNotReportKeepsAPolicyFromBeingEnforced(String kind, String readyPods) {
        String namespace = "enforced-" + kind.toLowerCase(Locale.ROOT);
        Workload workload = new Workload(namespace, kind, "catalog");
        objects.namespace(namespace, "");
        objects.redisCluster(namespace, "redis", "noeviction", "");
        objects.workload(workload);
        objects.cachePolicy(workload, "catalog", "{name: redis}", namespace + ":", "caches: {products: {ttl: 1h}}");
        PolicyDocument document = published(workload);
        for (String pod : List.of("one", "two")) {
            world.client().resource("""
                            apiVersion: v1
                            kind: Pod
                            metadata: {namespace: %s, name: %s, labels: {app: x}}
                            spec: {containers: [{name: app, image: none}]}
                            """.formatted(namespace, pod)).create();
            world.client().pods().inNamespace(namespace).withName(pod).editStatus(found -> new PodBuilder(found)
                    .withNewStatus()
                    .addNewCondition()
                    .withType("Ready")
                    .withStatus("True")
                    .endCondition()
                    .endStatus()
                    .build());
        }
        world.client()
                .genericKubernetesResources("apps/v1", kind)
                .inNamespace(namespace)
                .withName("catalog")
                .editStatus(found -> {
                    found.setAdditionalProperty("status", Map.of(readyPods, 2));
                    return found;
                });

        report(workload, "one", document, null);
        world.eventually("who is missing is named", () -> assertThat(
                        world.condition(namespace, "catalog", "Enforced", "NotYetLoaded"))
                .contains("1 of 2 instances", "no report from two (no policy document yet"));

        report(workload, "two", document, null);
        assertThat(world.condition(namespace, "catalog", "Enforced", "Enforced"))
                .contains("all 2 instances");
    }

    private PolicyDocument published(Workload workload) {
        AtomicReference<String> json = new AtomicReference<>();
        try (Jedis redis = world.redis().connect()) {
            world.eventually(workload + " has a document", () -> {
                json.set(redis.get(KeySchema.policyKey(workload)));
                assertThat(json.get()).isNotNull();
            });
        }
        return PolicyDocuments.read(json.get().getBytes(StandardCharsets.UTF_8));
    }

    private void report(String instance, PolicyDocument document, String error) {
        report(new Workload(NAMESPACE, "Deployment", "catalog"), instance, document, error);
    }

    private void report(Workload workload, String instance, PolicyDocument document, String error) {
        try (Jedis redis = world.redis().connect()) {
            redis.hset(KeySchema.reportsKey(workload), instance, reportJson(instance, document, error));
        }
    }

    private static String reportJson(String instance, PolicyDocument document, String error) {
        InstanceReport report = CurrentReports.of(
                instance,
                document.generation(),
                document.revision(),
                error,
                Map.of("products", new CacheCounts(9, 1, 1, 0, 0, Map.of(), Map.of(), 0, 0, 0, 0, 0, false)),
                Map.of());
        return report.write();
    }

    private PolicyStatus status() {
        return world.client()
                .resources(CachePolicy.class)
                .inNamespace(NAMESPACE)
                .withName("catalog")
                .get()
                .getStatus();
    }
}
