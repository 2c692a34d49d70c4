package io.redtier.operator.rediscluster.discard;

import io.redtier.operator.rediscluster.plan.NodeView.Data;
import io.redtier.operator.rediscluster.plan.WriteProgress;
import java.util.Optional;

/**
 * Counts the changes of a primary and of one other node since that node last kept up with the primary. Immutable.
 *
 * @param baseline the other node's counter at that time
 * @param exact false if the counters were read while writes were in flight, or if a snapshot has reset them
 */
record UnreplicatedChanges(long written, long replicated, WriteProgress baseline, boolean exact) {

    static final UnreplicatedChanges UNKNOWN = new UnreplicatedChanges(0, 0, WriteProgress.UNKNOWN, false);

    /**
     * Returns the counts after another observation of the primary.
     *
     * @param replica empty unless the other node answers and is in the primary's history
     */
    UnreplicatedChanges after(Data before, Data now, Optional<Data> replica) {
        boolean counted = now.progress().continues(before.progress());
        long added = now.progress().changes() - (counted ? before.progress().changes() : 0);
        long offset = replica.map(Data::offset).orElse(-1L);
        if (offset >= now.offset() || offset > before.offset()) {
            boolean level = offset == now.offset() || counted && added == 0;
            return new UnreplicatedChanges(0, 0, replica.orElseThrow().progress(), level);
        }
        return new UnreplicatedChanges(written + added, replicated, baseline, exact && counted).after(replica);
    }

    /** Returns the counts after an observation of only the other node. */
    UnreplicatedChanges after(Optional<Data> replica) {
        return replica.map(Data::progress)
                .filter(now -> now.continues(baseline))
                .map(now -> new UnreplicatedChanges(written, now.changes() - baseline.changes(), baseline, exact))
                .orElse(this);
    }

    long count() {
        return Math.max(0, written - replicated);
    }

    /** Returns how many changes the other node has received that were not yet observed on the primary. */
    long replicatedUnseen() {
        return Math.max(0, replicated - written);
    }

    boolean mayExist() {
        return count() > 0 || !exact;
    }
}
