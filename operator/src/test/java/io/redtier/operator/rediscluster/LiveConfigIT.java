package io.redtier.operator.rediscluster;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.Pod;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.redtier.crds.rediscluster.NodeStatus;
import io.redtier.devcluster.EmbeddedCluster;
import io.redtier.operator.ChartRights;
import io.redtier.operator.EmbeddedClusterResource;
import io.redtier.operator.Labels;
import io.redtier.testredis.Slow;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisException;
import redis.clients.jedis.params.ClientKillParams;

/** Changes of Redis' own configuration: on nodes that run, and by a restart where Redis asks for one. */
@QuarkusTest
@QuarkusTestResource(EmbeddedClusterResource.class)
class LiveConfigIT {

    private static final String SENTINEL = """
        mode: Sentinel
        version: "7.0"
        replicas: 1
        sentinel: {replicas: 1, quorum: 1}
        memory: {maxMemory: %s, policy: %s}
        resources: {limits: {memory: 128Mi}}
        config: {%s}
        """;
    private static final String STANDALONE = """
        mode: Standalone
        version: "7.0"
        memory: {maxMemory: 64Mi}
        persistence: {mode: Snapshot, size: 100Mi, reclaimPolicy: Delete}
        config: {%s}
        """;

    EmbeddedCluster kubernetes;

    @AfterEach
    void theOperatorDoesOnlyWhatItsChartGrants() {
        ChartRights.assertSufficient(kubernetes);
    }

    @Test
    void whatRunningNodesTakeIsInForceOnAllOfThemWithoutARestart() {
        String before = SENTINEL.formatted("64Mi", "noeviction", "timeout: \"100\"");
        try (ClusterUnderTest shop = new ClusterUnderTest(kubernetes, "live", before)) {
            shop.awaitHealthy();
            List<String> pods = uids(shop);
            awaitDirective(shop, "timeout", "100");
            awaitDirective(shop, "lazyfree-lazy-expire", "yes");

            shop.apply(
                    SENTINEL.formatted(
                            "32Mi",
                            "allkeys-lru",
                            "timeout: \"200\", lazyfree-lazy-eviction: \"yes\", client-query-buffer-limit: 2mb, min-replicas-to-write: \"1\""));
            awaitDirective(shop, "timeout", "200");
            awaitDirective(shop, "maxmemory", String.valueOf(32 << 20));
            awaitDirective(shop, "maxmemory-policy", "allkeys-lru");
            assertThat(directive(shop, "client-output-buffer-limit")).contains(" 33554432 0 0 ");
            awaitDirective(shop, "client-query-buffer-limit", String.valueOf(2 << 20));
            awaitDirective(shop, "min-replicas-to-write", "1");
            eventually("the ConfigMap has the directives too").untilAsserted(() -> assertThat(file(shop))
                    .contains("timeout 200\n", "maxmemory-policy allkeys-lru\n"));
            shop.awaitEvents("ConfigurationSet");

            set(shop, "timeout", "7");
            set(shop, "hz", "50");
            awaitDirective(shop, "timeout", "200");
            assertThat(directive(shop, "hz")).as("the spec does not name it").isEqualTo("50");

            shop.apply(SENTINEL.formatted("32Mi", "allkeys-lru", "timeout: \"soon\""));
            shop.awaitCondition("ConfigurationApplied", "False", "Refused");
            assertThat(shop.condition("ConfigurationApplied"))
                    .get()
                    .extracting(Condition::getMessage)
                    .asString()
                    .contains("spec.config.timeout \"soon\"", "couldn't be parsed into an integer", "Correct");
            shop.awaitEvents("ConfigurationRefused");
            awaitDirective(shop, "timeout", "200");
            assertThat(file(shop)).contains("timeout 200\n");

            shop.apply(SENTINEL.formatted("32Mi", "allkeys-lru", "no-such-thing: \"1\""));
            eventually("the other directive is named").untilAsserted(() -> assertThat(
                            shop.condition("ConfigurationApplied").get().getMessage())
                    .contains("spec.config.no-such-thing", "Unknown option"));

            shop.apply(SENTINEL.formatted("32Mi", "allkeys-lru", ""));
            awaitDirective(shop, "timeout", "0");
            awaitDirective(shop, "lazyfree-lazy-eviction", "no");
            awaitDirective(shop, "min-replicas-to-write", "0");
            shop.awaitCondition("ConfigurationApplied", "True", "Applied");
            assertThat(file(shop)).doesNotContain("timeout");

            shop.apply(SENTINEL.replace("maxMemory: %s", "maxMemoryPercentOfLimit: 50")
                    .formatted("allkeys-lru", ""));
            awaitDirective(shop, "maxmemory", String.valueOf(64 << 20));
            shop.awaitCondition("ConfigurationApplied", "True", "Applied");
            assertThat(uids(shop)).as("no pod was made anew").isEqualTo(pods);
        }
    }

    /**
     * Redis 7.0 has no {@code lua-replicate-commands} any more and ignores it in a file, as Valkey 9.1 does with
     * {@code dynamic-hz}.
     */
    @Test
    @Slow
    void maxclientsIsRaisedOnAPrimaryThatRejectsTheOperator() {
        List<Jedis> clients = new ArrayList<>();
        try (ClusterUnderTest shop =
                new ClusterUnderTest(kubernetes, "full", SENTINEL.formatted("64Mi", "noeviction", ""))) {
            shop.awaitHealthy();
            List<String> pods = uids(shop);
            String primary = shop.status().getCurrentPrimary();
            NodeStatus node = shop.status().getNodes().stream()
                    .filter(one -> one.getPod().equals(primary))
                    .findFirst()
                    .orElseThrow();
            while (clients.size() < 30) {
                clients.add(shop.connectTo(node));
            }
            Jedis admin = clients.get(0);
            shop.apply(SENTINEL.formatted("64Mi", "noeviction", "maxclients: \"20\""));
            eventually("the limit is lowered").untilAsserted(() -> assertThat(admin.configGet("maxclients"))
                    .containsValue("20"));

            // A new leader has no connection either.
            admin.clientKill(ClientKillParams.clientKillParams().user("redtier-operator"));
            shop.awaitCondition("Ready", "False", "MaxClientsReached");
            shop.awaitCondition("Degraded", "True", "MaxClientsReached");
            shop.apply(SENTINEL.formatted("64Mi", "noeviction", "maxclients: \"1000\""));

            shop.awaitApplied();
            shop.awaitCondition("ConfigurationApplied", "True", "Applied");
            assertThat(admin.configGet("maxclients")).containsValue("1000");
            shop.awaitHealthy();
            assertThat(shop.status().getCurrentPrimary()).isEqualTo(primary);
            assertThat(uids(shop)).isEqualTo(pods);
            assertThat(shop.pods("redis"))
                    .anyMatch(pod -> pod.getMetadata().getAnnotations().containsKey("redtier.io/config-refreshed"));
        } finally {
            clients.forEach(Jedis::close);
        }
    }

    @Test
    void aDirectiveThatTheServerNoLongerHasKeepsNothingWaiting() {
        String gone = "lua-replicate-commands: \"yes\"";
        try (ClusterUnderTest shop = new ClusterUnderTest(kubernetes, "gone", STANDALONE.formatted(gone))) {
            shop.awaitHealthy();
            shop.awaitCondition("DoubtfulValues", "True", "CorrectTheSpec");
            assertThat(shop.condition("DoubtfulValues").get().getMessage())
                    .startsWith("spec.config.lua-replicate-commands: there is no such directive in 7.0");

            shop.apply(STANDALONE.formatted(gone + ", timeout: \"200\""));
            awaitDirective(shop, "timeout", "200");

            shop.apply(STANDALONE.formatted("timeout: \"100\""));
            awaitDirective(shop, "timeout", "100");
            // The node has the directive before the status is written.
            eventually("the doubt is gone").untilAsserted(() -> assertThat(shop.condition("DoubtfulValues"))
                    .isEmpty());
            shop.awaitCondition("ConfigurationApplied", "True", "Applied");
        }
    }

    @Test
    @Slow
    void whatOnlyAStartTakesUpRestartsThePodsAndIsTakenBackWhenTheyDoNotStart() {
        try (ClusterUnderTest shop = new ClusterUnderTest(kubernetes, "start", STANDALONE.formatted(""))) {
            shop.awaitHealthy();
            shop.write(10, 0);

            shop.apply(STANDALONE.formatted("databases: \"20\""));
            awaitDirective(shop, "databases", "20");
            shop.awaitHealthy();
            shop.awaitData(10);

            shop.apply(STANDALONE.formatted("databases: \"20\", io-threads: many"));
            shop.awaitCondition("ConfigurationApplied", "False", "RolloutFailed");
            assertThat(shop.condition("ConfigurationApplied").get().getMessage())
                    .contains("shop-0 does not start, CrashLoopBackOff", "logged: 'io-threads many': ");
            shop.awaitHealthy();
            awaitDirective(shop, "databases", "20");
            awaitDirective(shop, "io-threads", "1");
            shop.awaitData(10);
        }
    }

    private static List<String> uids(ClusterUnderTest shop) {
        return List.of(Labels.REDIS, Labels.SENTINEL).stream()
                .flatMap(component -> shop.pods(component).stream())
                .map(Pod::getMetadata)
                .map(pod -> pod.getUid())
                .sorted()
                .toList();
    }

    private static String file(ClusterUnderTest shop) {
        return shop.client()
                .configMaps()
                .inNamespace(shop.namespace())
                .withName("shop-config")
                .get()
                .getData()
                .get("redis.conf");
    }

    /** By hand, on the first node. */
    private static void set(ClusterUnderTest shop, String name, String value) {
        try (Jedis jedis = shop.connectTo(shop.status().getNodes().get(0))) {
            // The operator may revert the value before it could be read back.
            assertThat(jedis.configSet(name, value)).isEqualTo("OK");
        }
    }

    /** On the first node. */
    private static String directive(ClusterUnderTest shop, String name) {
        try (Jedis jedis = shop.connectTo(shop.status().getNodes().get(0))) {
            return jedis.configGet(name).get(name);
        }
    }

    private static void awaitDirective(ClusterUnderTest shop, String name, String value) {
        eventually(name + " is " + value + " on all nodes of " + shop.namespace())
                .ignoreExceptionsInstanceOf(JedisException.class)
                .untilAsserted(
                        () -> assertThat(shop.status().getNodes()).isNotEmpty().allSatisfy(node -> {
                            try (Jedis jedis = shop.connectTo(node)) {
                                assertThat(jedis.configGet(name)).containsEntry(name, value);
                            }
                        }));
    }
}
