package io.redtier.operator.migration;

import io.redtier.crds.conditions.Listing;
import io.redtier.crds.conditions.MigrationConditions.Promoted;
import io.redtier.crds.conditions.StatusCondition;
import io.redtier.crds.rediscluster.SourceStatus;
import io.redtier.operator.externalredis.Obstacle;
import io.redtier.runtime.protocol.InfoReply;
import java.util.ArrayList;
import java.util.List;

/** Promotes a RedisCluster without contacting its source. */
final class ForcedPromotion {

    private ForcedPromotion() {}

    /**
     * Returns the condition {@code Promoted}, which states what may be lost.
     *
     * @throws Obstacle if there is no complete copy to promote
     */
    static StatusCondition run(SourceStatus status, CutOverTarget target) throws Obstacle {
        if (status.getCopiedAt() == null) {
            throw new Obstacle(
                    Promoted.COPY_INCOMPLETE,
                    "the first copy is not complete, so there is no data to promote; wait for it, or if the source is"
                            + " gone, restore a backup into a new RedisCluster");
        }
        long keys = 0;
        List<String> emptied = new ArrayList<>();
        List<String> reloaded = new ArrayList<>();
        for (int shard = 0; shard < Math.max(1, target.slots().size()); shard++) {
            try (Node node = target.open(shard)) {
                InfoReply info = node.info();
                if (info.number("loading") != 0 || info.number("async_loading") != 0) {
                    throw new Obstacle(
                            Promoted.COPY_INCOMPLETE,
                            "pod " + node.name() + " is loading its data; the promotion continues afterwards");
                }
                keys += info.keys();
                // The value -1 means that the process has never had a link.
                if (info.text("master_link_down_since_seconds").equals("-1")) {
                    (info.keys() == 0 ? emptied : reloaded).add(node.name());
                }
            }
        }
        target.commit("");
        target.promote();
        StringBuilder message = new StringBuilder("promoted by force with " + keys + " keys; writes after "
                + (status.getLastInSyncAt() == null ? status.getStartedAt() : status.getLastInSyncAt())
                + " may be lost");
        target.gate().risks().ifPresent(risks -> message.append("; ").append(risks));
        if (!emptied.isEmpty()) {
            message.append("; ").append(Listing.names(emptied)).append(" lost the whole copy in a restart");
        }
        if (!reloaded.isEmpty()) {
            message.append("; ").append(Listing.names(reloaded)).append(" lost any unsaved data in a restart");
        }
        return Promoted.FORCED.with(message + ". Keep clients away from the source");
    }
}
