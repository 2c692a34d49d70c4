package io.redtier.operator.rediscluster.redis;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.operator.ManualClock;
import io.redtier.operator.rediscluster.memory.ClusterMemory;
import io.redtier.operator.rediscluster.plan.NodeView;
import io.redtier.operator.rediscluster.plan.NodeView.Data;
import io.redtier.operator.rediscluster.plan.NodeView.State;
import io.redtier.operator.rediscluster.plan.PodPlacement;
import io.redtier.operator.rediscluster.sharding.ClusterNodesEntry;
import io.redtier.operator.rediscluster.sharding.ClusterNodesEntry.Liveness;
import io.redtier.operator.rediscluster.sharding.ClusterNodesEntry.MigratingSlots;
import io.redtier.operator.rediscluster.sharding.ClusterNodesEntry.SlotClaim;
import io.redtier.operator.rediscluster.sharding.ShardNode;
import io.redtier.operator.rediscluster.sharding.Slots;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class NodeLivenessTest {

    private static final String OTHER = "other";

    private final ManualClock clock = new ManualClock(Instant.EPOCH);
    private final ClusterMemory memory = new ClusterMemory();
    private final NodeLiveness signs = new NodeLiveness(memory, clock);

    @Test
    void aPodThatIsGoneIsNotConnectedThoughOthersTryToConnect() {
        assertThat(isConnected(100)).isFalse();
        assertThat(isConnected(3100)).isFalse();
        assertThat(isConnected(5900)).as("gossip is a little later").isFalse();
    }

    @Test
    void whoIsHeardOfAgainLives() {
        assertThat(isConnected(100)).isFalse();
        assertThat(isConnected(900)).isTrue();
        assertThat(isConnected(3900)).as("silent for a moment").isTrue();

        memory.drop("uid");
        assertThat(isConnected(100)).isFalse();
    }

    @Test
    void aPodIsConnectedThoughItGivesTheOperatorNoAnswer() {
        assertThat(isConnected(100, "10.0.0.1")).isTrue();
    }

    private boolean isConnected(long silentMillis) {
        return isConnected(silentMillis, "10.0.0.9");
    }

    /** By the word of the only pod, 3 s after the look before. */
    private boolean isConnected(long silentMillis, String address) {
        clock.advance(Duration.ofSeconds(3));
        NodeView pod = new NodeView("shop-0", "u0", "10.0.0.1", State.UP, false, "", Data.NONE);
        ClusterNodesEntry other = new ClusterNodesEntry(
                OTHER,
                address,
                false,
                true,
                "",
                new Liveness(false, true, silentMillis),
                new SlotClaim(1, Slots.NONE, MigratingSlots.NONE));
        ShardNode node = ShardNode.silent(pod, PodPlacement.NONE).with(List.of(other));
        return signs.check("uid", List.of(node)).get(0).isConnectedTo(OTHER);
    }
}
