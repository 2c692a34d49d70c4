package io.redtier.operator.rediscluster.execution;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.operator.rediscluster.plan.NodeView;
import io.redtier.operator.rediscluster.plan.PodPlacement;
import io.redtier.operator.rediscluster.sharding.ShardNode;
import io.redtier.operator.rediscluster.sharding.ShardNode.NodeMemory;
import io.redtier.operator.rediscluster.sharding.ShardNode.Vitals;
import io.redtier.operator.rediscluster.sharding.ShardStep.Election;
import io.redtier.operator.rediscluster.sharding.ShardStep.Handover;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

class FailoverCooldownTest {

    private final AtomicReference<Instant> now = new AtomicReference<>(Instant.parse("2026-01-01T00:00:00Z"));
    private final InstantSource time = now::get;
    private final Clock clock = time.withZone(ZoneOffset.UTC);
    private final FailoverCooldown handovers = new FailoverCooldown(clock);

    @Test
    void aHandoverIsNotBegunAgainBeforeRedisHasGivenItUp() {
        assertThat(handovers.hasToWait(from("aa"))).isFalse();
        handovers.done(from("aa"));

        pass(Duration.ofMillis(5_999));
        assertThat(handovers.hasToWait(from("aa"))).isTrue();
        pass(Duration.ofMillis(1));
        assertThat(handovers.hasToWait(from("aa"))).isFalse();
    }

    @Test
    void anElectionIsNotAskedForAgainEither() {
        handovers.done(new Election(node("shop-0", 0, "cc"), "aa", 6_000, "its process has ended"));

        assertThat(handovers.hasToWait(from("aa"))).isTrue();
    }

    @Test
    void otherShardsNeedNotWait() {
        handovers.done(from("aa"));

        assertThat(handovers.hasToWait(from("bb"))).isFalse();
    }

    private void pass(Duration duration) {
        now.updateAndGet(instant -> instant.plus(duration));
    }

    private static Handover from(String primaryId) {
        return new Handover(
                node("shop-0", 0, "cc"), node("shop-6", 6, primaryId), 6_000, "scale-in removes the primary's pod");
    }

    private static ShardNode node(String pod, int ordinal, String id) {
        NodeView view = new NodeView(pod, "u", "10.0.0." + ordinal, NodeView.State.UP, false, "", NodeView.Data.NONE);
        return new ShardNode(view, PodPlacement.NONE, id, "", new Vitals(0, 0, true, NodeMemory.NONE), List.of());
    }
}
