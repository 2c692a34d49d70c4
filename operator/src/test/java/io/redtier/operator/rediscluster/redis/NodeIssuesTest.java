package io.redtier.operator.rediscluster.redis;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.operator.rediscluster.memory.ClusterMemory;
import io.redtier.operator.rediscluster.plan.NodeIssue;
import io.redtier.operator.rediscluster.redis.FullNodes.Full;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisDataException;

class NodeIssuesTest {

    private static final String WELL = "role:master\r\nconnected_clients:9\r\nmaxclients:10\r\nused_memory:100\r\n";

    @Test
    void aNodeThatServesEverybodyHasNone() {
        assertThat(reason(WELL, "PONG")).isEmpty();
        assertThat(reason(WELL + "maxmemory:100\r\nmaxmemory_policy:noeviction\r\n", "PONG"))
                .isEmpty();
        assertThat(NodeIssues.of(new JedisConnectionException("Read timed out")))
                .isEmpty();
    }

    @Test
    void clientsMemoryAndDiskAreNamed() {
        assertThat(reason(WELL + "connected_slaves:1\r\n", "PONG")).isEqualTo("MaxClientsReached");
        assertThat(reason(WELL + "maxmemory:99\r\nmaxmemory_policy:noeviction\r\n", "PONG"))
                .isEqualTo("MemoryFull");
        assertThat(reason(WELL + "maxmemory:99\r\nmaxmemory_policy:allkeys-lru\r\n", "PONG"))
                .isEmpty();
        assertThat(NodeIssues.of(
                        Info.parse(WELL), "MISCONF Errors writing to the AOF file: No space left on device", Full.NOT))
                .hasValueSatisfying(issue -> {
                    assertThat(issue.reason().name()).isEqualTo("DiskWritesFailing");
                    assertThat(issue.message()).contains("(No space left on device)", "spec.persistence.size");
                });
    }

    @Test
    void whyOneGivesNoAnswerIsNamedWhereItSays() {
        assertThat(NodeIssues.of(new JedisDataException("BUSY Redis is busy running a script.")))
                .map(one -> one.reason().name())
                .contains("ScriptRunning");
        assertThat(NodeIssues.of(new JedisConnectionException("ERR max number of clients reached")))
                .map(one -> one.reason().name())
                .contains("MaxClientsReached");
    }

    @Test
    void aConnectionThatEndsWithoutAWordNamesNothing() {
        for (String message : List.of("Unexpected end of stream.", "Connection reset", "Broken pipe")) {
            assertThat(NodeIssues.of(new JedisConnectionException(message))).isEmpty();
        }
    }

    @Test
    void aNodeAtTheLimitOfItsMemoryIsFullUntilATwentiethIsFree() {
        FullNodes nodes = new FullNodes(new ClusterMemory());
        assertThat(nodes.check("cluster", "pod", using(1000)).memory()).isFalse();
        assertThat(nodes.check("cluster", "pod", using(1001)).memory()).isTrue();
        assertThat(nodes.check("cluster", "other", using(1000)).memory()).isFalse();
        assertThat(nodes.check("cluster", "pod", using(951)).memory()).isTrue();
        assertThat(nodes.check("cluster", "pod", using(950)).memory()).isFalse();
        assertThat(nodes.check("cluster", "pod", using(1000)).memory()).isFalse();
    }

    @Test
    void aVolatilePolicyIsFullOnlyWithoutKeysToEvict() {
        String above = WELL + "maxmemory:99\r\nmaxmemory_policy:volatile-lru\r\ndb0:keys=5,expires=0\r\n";
        assertThat(reason(above, "PONG")).isEqualTo("MemoryFull");
        assertThat(reason(above + "db3:keys=1,expires=1\r\n", "PONG")).isEmpty();
        assertThat(reason(above + "lazyfree_pending_objects:1\r\n", "PONG")).isEmpty();
    }

    @Test
    void aNodeThatStaysNearItsLimitRecoversAMinuteAfterTheLastRejectedWrite() {
        for (String policy : List.of("noeviction", "volatile-lru")) {
            Full full = Full.NOT.after(using(policy, 1001, 100, 1)).after(using(policy, 980, 150, 2));
            assertThat(full.after(using(policy, 980, 209, 2)).memory()).isTrue();
            assertThat(full.after(using(policy, 980, 210, 2)).memory()).isFalse();
            assertThat(full.after(using(policy, 980, 210, 3)).memory()).isTrue();
            assertThat(full.after(using(policy, 980, 5, 0)).memory())
                    .as("restarted")
                    .isFalse();
            assertThat(full.after(using("allkeys-lru", 1001, 151, 2)).memory()).isFalse();
        }
    }

    @Test
    void aNodeWithoutRoomForClientsHasNoneUntilATwentiethIsFree() {
        Full before = Full.NOT.after(clients(99));
        assertThat(before.clients()).isFalse();
        Full full = before.after(clients(100));
        assertThat(full.clients()).isTrue();
        assertThat(full.after(clients(96)).clients()).isTrue();
        assertThat(full.after(clients(95)).clients()).isFalse();
    }

    private static Info clients(int connected) {
        return Info.parse("maxclients:100\r\nconnected_clients:" + connected);
    }

    private static Info using(long bytes) {
        return using("noeviction", bytes, 0, 0);
    }

    private static Info using(String policy, long bytes, long uptime, long rejected) {
        return Info.parse("role:master\r\nmaxmemory:1000\r\nmaxmemory_policy:" + policy + "\r\nused_memory:" + bytes
                + "\r\nuptime_in_seconds:" + uptime + "\r\nerrorstat_OOM:count=" + rejected);
    }

    private static String reason(String info, String ping) {
        Optional<NodeIssue> issue = NodeIssues.of(
                Info.parse(info), ping, new FullNodes(new ClusterMemory()).check("cluster", "pod", Info.parse(info)));
        return issue.map(one -> one.reason().name()).orElse("");
    }
}
