package io.redtier.operator.rediscluster;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.redtier.crds.rediscluster.PendingApproval;
import io.redtier.devcluster.EmbeddedCluster;
import io.redtier.operator.EmbeddedClusterResource;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.Jedis;

/** The operator and a Redis whose memory holds the only complete data, and has no room for a fork. */
@QuarkusTest
@QuarkusTestResource(EmbeddedClusterResource.class)
class RiskyForkIT {

    private static final String SPEC = """
            mode: Standalone
            version: "7.0"
            persistence: {mode: %s, size: 1Gi}
            memory: {maxMemory: 48Mi, policy: noeviction}
            resources: {limits: {memory: %s}}
            """;

    EmbeddedCluster kubernetes;

    @Test
    void eachRewriteWaitsForAnApprovalOrAResize() {
        try (ClusterUnderTest shop =
                        new ClusterUnderTest(kubernetes, "risky-rewrite", SPEC.formatted("AppendOnly", "64Mi"));
                Jedis redis = fill(shop)) {
            reportHole(redis);
            String id = awaitRequest(shop, "AofRewritePending");
            assertThat(redis.info("stats")).contains("total_forks:0");
            approve(shop, id);

            redis.configSet("appendonly", "no");
            approve(shop, awaitRequest(shop, "AppendOnlyDisabled"));

            reportHole(redis);
            assertThat(awaitRequest(shop, "AofRewritePending")).isNotEqualTo(id);
            assertThat(redis.info("stats")).contains("total_forks:2");
            shop.apply(SPEC.formatted("AppendOnly", "256Mi"));
            shop.awaitApplied();
            shop.awaitHealthy();
            assertThat(redis.info("stats")).contains("total_forks:3");
        }
    }

    @Test
    void withoutAnApprovalOnlyTheSnapshotAtShutdownIsRestored() {
        try (ClusterUnderTest shop =
                        new ClusterUnderTest(kubernetes, "risky-snapshot", SPEC.formatted("Snapshot", "64Mi"));
                Jedis redis = fill(shop)) {
            Map<String, String> schedule = redis.configGet("save");
            redis.configSet("save", "");

            String id = awaitRequest(shop, "SnapshotsDisabled");
            assertThat(redis.configGet("save")).containsValue("2000000000 1");

            approve(shop, id);
            assertThat(redis.configGet("save")).isEqualTo(schedule);
        }
    }

    private static Jedis fill(ClusterUnderTest shop) {
        shop.awaitHealthy();
        Jedis redis = shop.connectTo(shop.status().getNodes().get(0));
        redis.setrange("large", 36_000_000, "x");
        return redis;
    }

    /** Does what the probe does in {@code DamagedAofIT}. */
    private static void reportHole(Jedis redis) {
        assertThatThrownBy(() -> redis.eval("return redis.error_reply('MISCONF hole')"))
                .hasMessageStartingWith("MISCONF");
    }

    private static String awaitRequest(ClusterUnderTest shop, String reason) {
        // Any change starts a reconciliation before the periodic one.
        shop.annotate("example.com/changed", UUID.randomUUID().toString());
        PendingApproval request = eventually("the operator asks")
                .until(() -> shop.status().getPendingApprovals(), Objects::nonNull)
                .get(0);
        assertThat(request.getReason()).isEqualTo(reason);
        assertThat(shop.condition("Degraded").orElseThrow().getMessage())
                .contains("spec.resources.limits.memory", request.getId());
        return request.getId();
    }

    private static void approve(ClusterUnderTest shop, String id) {
        shop.annotate("redtier.io/approve", id);
        eventually("the approval is accepted").until(() -> shop.status().getAcceptedApproval(), id::equals);
        shop.awaitHealthy();
    }
}
