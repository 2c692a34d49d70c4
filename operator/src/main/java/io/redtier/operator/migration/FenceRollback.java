package io.redtier.operator.migration;

import io.redtier.crds.conditions.MigrationConditions.Promoted;
import io.redtier.crds.conditions.StatusCondition;
import io.redtier.operator.externalredis.ExternalNodes;
import io.redtier.operator.externalredis.Obstacle;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import redis.clients.jedis.exceptions.JedisException;

/** Lifts the fence of a cut-over that did not complete. */
final class FenceRollback {

    private FenceRollback() {}

    /**
     * Lifts the fence, if there is one and the promotion is not recorded.
     *
     * @return the condition {@code Promoted} if the source may still be fenced
     */
    static Optional<StatusCondition> cancel(ExternalNodes external, SourceFence fence, BooleanSupplier isCommitted) {
        try (SourceNodes source = SourceNodes.connect(external, true)) {
            if (source.all().stream().anyMatch(fence::isOn) && !isCommitted.getAsBoolean()) {
                lift(external, source, fence);
            }
            return Optional.empty();
        } catch (Obstacle | JedisException e) {
            return Optional.of(
                    Promoted.FENCE_NOT_LIFTED.with(notLifted("the source").getMessage()));
        }
    }

    /**
     * Lifts the fence from every node, primaries first.
     *
     * @throws Obstacle if a node may still be fenced
     */
    static void lift(ExternalNodes external, SourceNodes source, SourceFence fence) throws Obstacle {
        String stillFenced = null;
        for (Node node : source.all()) {
            if (!lift(external, node, fence)) {
                stillFenced = node.name();
            }
        }
        if (stillFenced != null) {
            throw notLifted(stillFenced);
        }
    }

    private static boolean lift(ExternalNodes external, Node node, SourceFence fence) {
        try {
            if (!node.jedis().isBroken()) {
                fence.lift(node);
                return true;
            }
        } catch (JedisException e) {
            // A new connection may work.
        }
        try (Node again = new Node(node.name(), external.open(node.name()))) {
            fence.lift(again);
            return true;
        } catch (Obstacle | JedisException e) {
            return false;
        }
    }

    static Obstacle notLifted(String node) {
        return new Obstacle(
                Promoted.FENCE_NOT_LIFTED,
                "the cut-over was canceled, but " + node + " does not answer and may still be fenced; the operator"
                        + " retries. If it rejects writes, reset its min-replicas-to-write");
    }
}
