package io.redtier.operator.rediscluster.execution;

import static org.assertj.core.api.Assertions.assertThat;

import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.redtier.crds.rediscluster.NodeRole;
import io.redtier.crds.rediscluster.NodeStatus;
import io.redtier.devcluster.EmbeddedCluster;
import io.redtier.operator.EmbeddedClusterResource;
import io.redtier.operator.rediscluster.ClusterUnderTest;
import io.redtier.operator.rediscluster.WritingApp;
import io.redtier.testredis.Slow;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisException;

/** A guest whose script does not end stops a shared Redis for seconds only, and is named. */
@QuarkusTest
@QuarkusTestResource(EmbeddedClusterResource.class)
class LongScriptsIT {

    private static final String SETTINGS = """
            version: "7.0"
            memory: {maxMemory: 64Mi, policy: noeviction}
            config: {busy-reply-threshold: "200"}
            """;

    EmbeddedCluster kubernetes;

    @Test
    void oneThatHasWrittenNothingIsEnded() {
        try (ClusterUnderTest shop = new ClusterUnderTest(kubernetes, "script-read", "mode: Standalone\n" + SETTINGS)) {
            shop.awaitHealthy();
            shop.write(10, 0);
            try (Jedis person = shop.connect("shop")) {
                person.aclSetUser("guest", "on", ">guest", "+eval");
            }

            NodeStatus node = shop.status().getNodes().get(0);
            CompletableFuture<Void> script = run(node, "while true do end");
            try (Jedis other = new Jedis(node.getIp(), 6379, 120_000)) {
                other.auth("guest", "guest"); // the one with the script hangs up
                shop.awaitCondition("SlowScript", "True", "ScriptKilled");
            }
            script.join();
            assertThat(shop.condition("SlowScript").get().getMessage())
                    .startsWith("shop-0 was blocked for ")
                    .contains("EVAL of user guest at 127.", "the script was killed");
            shop.awaitEvents("ScriptKilled");
            shop.awaitHealthy();
            shop.awaitData(10);
        }
    }

    /** In mode Sentinel the sentinels see to it; the nodes of mode Cluster take each other for alive. */
    @Test
    @Slow
    void aReplicaTakesOverFromANodeWhoseScriptHasWritten() {
        String spec = "mode: Cluster\nshards: 3\nreplicas: 1\ncluster: {nodeTimeout: 2s}\n" + SETTINGS;
        try (ClusterUnderTest shop = new ClusterUnderTest(kubernetes, "script-write", spec)) {
            shop.awaitHealthy();
            WritingApp writes = WritingApp.ofShards(shop);
            writes.write(100, 1);
            NodeStatus primary = shop.status().getNodes().stream()
                    .filter(node -> node.getRole() == NodeRole.Primary)
                    .findFirst()
                    .orElseThrow();
            try (Jedis person = shop.connectTo(primary)) {
                person.aclSetUser("guest", "on", ">guest", "~*", "+@all");
            }

            CompletableFuture<Void> script = run(primary, "redis.call('FLUSHALL') while true do end");

            shop.awaitCondition("SlowScript", "True", "NodeRestarted");
            script.join();
            shop.awaitHealthy();
            assertThat(shop.status().getNodes())
                    .filteredOn(node -> node.getPod().equals(primary.getPod()))
                    .singleElement()
                    .satisfies(node -> assertThat(node.getRole()).isEqualTo(NodeRole.Replica));
            writes.awaitNothingLost();
        }
    }

    private static CompletableFuture<Void> run(NodeStatus node, String script) {
        return CompletableFuture.runAsync(
                () -> {
                    try (Jedis guest = new Jedis(node.getIp(), 6379, 120_000)) {
                        guest.auth("guest", "guest");
                        guest.eval(script);
                    } catch (JedisException e) {
                        // It was ended.
                    }
                },
                Thread.ofPlatform().daemon()::start);
    }
}
