package io.redtier.operator.rediscluster.discard;

import io.redtier.operator.rediscluster.plan.NodeView.Data;
import io.redtier.operator.rediscluster.plan.WriteProgress;
import java.util.Optional;

/**
 * Counts the changes of a primary and of one other node since that node last kept up with the primary. Immutable.
 *
 * @param baseline the other node's counter at that time
 * @param offset the other node's offset when it was last observed
 * @param exact false if the counters were read while writes were in flight, or if a snapshot has reset them
 */
record UnreplicatedChanges(long written, long replicated, WriteProgress baseline, long offset, boolean exact) {

    static final UnreplicatedChanges UNKNOWN = new UnreplicatedChanges(0, 0, WriteProgress.UNKNOWN, 0, false);

    /** The shortest argument in the replication stream, such as a member of SADD. */
    private static final int LEAST_BYTES_PER_CHANGE = 7;

    /**
     * Returns the counts after another observation of the primary.
     *
     * @param replica empty unless the other node answers and is in the primary's history
     */
    UnreplicatedChanges after(Data before, Data now, Optional<Data> replica) {
        boolean counted = now.progress().continues(before.progress());
        long added = now.progress().changes() - (counted ? before.progress().changes() : 0);
        long reached = replica.map(Data::offset).orElse(-1L);
        if (reached >= now.offset() || reached > before.offset()) {
            boolean level = reached == now.offset() || counted && added == 0;
            return new UnreplicatedChanges(0, 0, replica.orElseThrow().progress(), reached, level);
        }
        return new UnreplicatedChanges(written + added, replicated, baseline, offset, exact && counted).after(replica);
    }

    /** Returns the counts after an observation of only the other node. */
    UnreplicatedChanges after(Optional<Data> replica) {
        return replica.filter(now -> now.progress().continues(baseline))
                .map(now -> new UnreplicatedChanges(
                        written, now.progress().changes() - baseline.changes(), baseline, now.offset(), exact))
                .orElse(this);
    }

    long count() {
        return Math.max(0, written - replicated);
    }

    /** Returns how many changes the other node may have received between its last observation and its promotion. */
    long uncertain(long forkOffset) {
        return Math.max(0, forkOffset - offset) / LEAST_BYTES_PER_CHANGE;
    }

    /** Returns how many changes the other node has received that were not yet observed on the primary. */
    long replicatedUnseen() {
        return Math.max(0, replicated - written);
    }

    boolean mayExist() {
        return count() > 0 || !exact;
    }
}
