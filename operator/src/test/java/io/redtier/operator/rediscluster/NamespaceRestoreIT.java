package io.redtier.operator.rediscluster;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.redtier.crds.policy.CachePolicy;
import io.redtier.crds.rediscluster.NodeStatus;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.devcluster.EmbeddedCluster;
import io.redtier.operator.ChartRights;
import io.redtier.operator.EmbeddedClusterResource;
import io.redtier.operator.Labels;
import io.redtier.operator.PasswordEntry;
import io.redtier.operator.status.Conditions;
import io.redtier.testredis.Slow;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisException;

/** A namespace is restored in the manner of Velero, in its place or alongside its original. */
@QuarkusTest
@QuarkusTestResource(EmbeddedClusterResource.class)
@Slow
class NamespaceRestoreIT {

    private static final String SPEC = """
            version: "7.0"
            memory: {maxMemory: 64Mi, policy: noeviction}
            persistence: {mode: AppendOnly, size: 100Mi}
            """;

    private static final Predicate<HasMetadata> LAST =
            object -> object instanceof RedisCluster || object instanceof StatefulSet;

    EmbeddedCluster kubernetes;

    @TempDir
    Path directory;

    @AfterEach
    void theOperatorDoesOnlyWhatItsChartGrants() {
        ChartRights.assertSufficient(kubernetes);
    }

    @Test
    void aRestoredNamespaceKeepsItsDataItsCaAndThePasswordsOfWorkloads() {
        String spec = SPEC + "mode: Standalone\ntls: {enabled: true}\n";
        try (ClusterUnderTest shop = new ClusterUnderTest(kubernetes, "restored", spec)) {
            createWorkload();
            shop.awaitHealthy();
            shop.write(20, 0);
            awaitLoginOfWorkload(shop);
            Map<String, String> binding = shop.binding();
            Map<String, String> ofWorkload = workloadBinding().getData();
            NamespaceArchive archive = new NamespaceArchive(kubernetes, "restored", directory);

            deleteNamespace("restored");
            archive.restore("restored", LAST.negate());
            eventually("the policy is reconciled before its RedisCluster exists")
                    .until(() -> policy().getStatus() != null);
            List<String> pods = AdoptionIT.podUids(shop);
            archive.restore("restored", LAST);

            shop.awaitHealthy();
            shop.awaitData(20);
            awaitLoginOfWorkload(shop);
            assertThat(shop.binding()).isEqualTo(binding);
            assertThat(workloadBinding().getData()).isEqualTo(ofWorkload);
            assertThat(AdoptionIT.podUids(shop)).isEqualTo(pods);
        }
    }

    @Test
    void aCopyInSentinelModeStaysApartAndIgnoresTheRestoredSwitchover() {
        String spec = SPEC + "mode: Sentinel\nreplicas: 1\ntls: {enabled: true}\n";
        try (ClusterUnderTest original = new ClusterUnderTest(kubernetes, "original", spec)) {
            original.awaitHealthy();
            original.write(20, 1);
            RecreationIT.awaitNotes(original, "Primary", 1);
            String primary = original.status().getCurrentPrimary();
            NamespaceArchive archive = new NamespaceArchive(kubernetes, "original", directory);

            archive.restore("copy", object -> !(object instanceof RedisCluster));
            awaitHeldBack("copy", "shop-0", Labels.REDIS);
            awaitHeldBack("copy", "shop-sentinel-0", Labels.SENTINEL);
            archive.restore(
                    "copy",
                    object -> object instanceof RedisCluster,
                    Map.of("redtier.io/failover", primary + "/" + Instant.now().getEpochSecond()));

            try (ClusterUnderTest copy = new ClusterUnderTest(kubernetes, "copy", spec)) {
                copy.awaitHealthy();
                copy.awaitData(20);
                copy.awaitEvents("RequestIgnored");
                assertThat(copy.status().getCurrentPrimary()).isEqualTo(primary);
                assertThat(copy.binding().get("password"))
                        .isEqualTo(original.binding().get("password"));
                try (Jedis onCopy = copy.connect("shop");
                        Jedis onOriginal = original.connect("shop")) {
                    onCopy.set("key-0", "changed");
                    assertThat(onOriginal.get("key-0")).isEqualTo("value-0");
                    assertThat(onOriginal.info("replication")).contains("connected_slaves:1");
                    assertThat(onCopy.configGet("masterauth")).isNotEqualTo(onOriginal.configGet("masterauth"));
                }
            }
        }
    }

    @Test
    void aCopyInClusterModeForgetsTheAddressesOfItsOriginal() {
        String spec = SPEC + "mode: Cluster\nshards: 3\nreplicas: 0\n";
        try (ClusterUnderTest original = new ClusterUnderTest(kubernetes, "shards-original", spec)) {
            original.awaitHealthy();
            WritingApp writes = WritingApp.ofShards(original);
            writes.write(30, 0);
            long keys = keys(original);
            NamespaceArchive archive = new NamespaceArchive(kubernetes, "shards-original", directory);

            archive.restore("shards-copy", LAST.negate());
            awaitHeldBack("shards-copy", "shop-0", Labels.REDIS);
            archive.restore("shards-copy", LAST);

            try (ClusterUnderTest copy = new ClusterUnderTest(kubernetes, "shards-copy", spec)) {
                copy.awaitHealthy();
                assertThat(keys(copy)).isEqualTo(keys);
                assertKnowsNoPodOf(copy, original);
                assertKnowsNoPodOf(original, copy);
                writes.awaitNothingLost();
            }
        }
    }

    private static long keys(ClusterUnderTest shop) {
        return shop.status().getNodes().stream()
                .mapToLong(node -> {
                    try (Jedis jedis = shop.connectTo(node)) {
                        return jedis.dbSize();
                    }
                })
                .sum();
    }

    private static void assertKnowsNoPodOf(ClusterUnderTest shop, ClusterUnderTest other) {
        List<String> addresses = other.status().getNodes().stream()
                .map(node -> " " + node.getIp() + ":")
                .toList();
        for (NodeStatus node : shop.status().getNodes()) {
            try (Jedis jedis = shop.connectTo(node)) {
                assertThat(jedis.clusterNodes()).doesNotContain(addresses);
            }
        }
    }

    private void awaitHeldBack(String namespace, String pod, String container) {
        eventually(pod + " waits for the operator")
                .ignoreExceptionsInstanceOf(KubernetesClientException.class) // there may be no log yet
                .until(
                        () -> kubernetes
                                .client()
                                .pods()
                                .inNamespace(namespace)
                                .withName(pod)
                                .inContainer(container)
                                .getLog(),
                        log -> log.contains("waiting for the operator to adopt"));
    }

    private void deleteNamespace(String name) {
        kubernetes.client().namespaces().withName(name).delete();
        eventually("the namespace is gone")
                .until(() -> kubernetes.client().namespaces().withName(name).get() == null);
    }

    private void createWorkload() {
        kubernetes.client().resourceList("""
                apiVersion: apps/v1
                kind: Deployment
                metadata: {namespace: restored, name: catalog}
                spec:
                  replicas: 0
                  selector: {matchLabels: {app: catalog}}
                  template:
                    metadata: {labels: {app: catalog}}
                    spec: {containers: [{name: app, image: none}]}
                ---
                apiVersion: redtier.io/v1alpha1
                kind: CachePolicy
                metadata: {namespace: restored, name: catalog}
                spec:
                  clusterRef: {name: shop}
                  targetRefs: [{kind: Deployment, name: catalog}]
                  keyPrefix: "catalog:"
                  caches: {products: {ttl: 1m}}
                """).create();
    }

    private CachePolicy policy() {
        return kubernetes
                .client()
                .resources(CachePolicy.class)
                .inNamespace("restored")
                .withName("catalog")
                .get();
    }

    private Secret workloadBinding() {
        return kubernetes
                .client()
                .secrets()
                .inNamespace("restored")
                .withName("deployment-catalog-redtier-binding")
                .get();
    }

    private void awaitLoginOfWorkload(ClusterUnderTest shop) {
        eventually("the workload logs in")
                .ignoreExceptionsInstanceOf(JedisException.class)
                .untilAsserted(() -> {
                    assertThat(policy().getStatus()).isNotNull();
                    assertThat(Conditions.find(policy().getStatus().getConditions(), "Accepted"))
                            .hasValueSatisfying(condition ->
                                    assertThat(condition.getStatus()).isEqualTo("True"));
                    Secret binding = workloadBinding();
                    assertThat(PasswordEntry.read(binding, "password")).isPresent();
                    try (Jedis jedis = new Jedis(
                            new HostAndPort(shop.address("shop"), 6379),
                            shop.configuration()
                                    .user(PasswordEntry.read(binding, "username")
                                            .orElseThrow())
                                    .password(PasswordEntry.read(binding, "password")
                                            .orElseThrow())
                                    .build())) {
                        assertThat(jedis.get("catalog:absent")).isNull();
                    }
                });
    }
}
