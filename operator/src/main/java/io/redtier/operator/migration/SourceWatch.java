package io.redtier.operator.migration;

import io.redtier.crds.conditions.ExternalRedisConditions.ExternalReady;
import io.redtier.crds.conditions.MigrationConditions.SourceFenced;
import io.redtier.crds.conditions.StatusCondition;
import io.redtier.crds.rediscluster.Promotion;
import io.redtier.operator.externalredis.ExternalNodes;
import io.redtier.operator.externalredis.Obstacle;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.exceptions.JedisException;

/**
 * Finds out whether the source of a promoted RedisCluster accepts or receives writes. It never restores a fence, because
 * the user may have lifted the fence to go back. Not thread-safe.
 */
final class SourceWatch {

    private final boolean fenced;

    /** The number of writes of each server process at the promotion, or when it was first seen as a primary. */
    private final Map<String, Long> baseline;

    private StatusCondition written;

    SourceWatch(Promotion promotion, String writeCounters) {
        fenced = promotion == Promotion.StopWrites;
        baseline = WriteCounts.parse(writeCounters);
    }

    /** Returns the condition {@code SourceFenced}. Writes stay reported, because a new fence does not bring them back. */
    StatusCondition check(ExternalNodes external, Duration sincePromotion) {
        if (written != null) {
            return written;
        }
        try (SourceNodes source = SourceNodes.connect(external, fenced)) {
            for (Node primary : source.primaries()) {
                if (wasWritten(primary, sincePromotion)) {
                    written = SourceFenced.SOURCE_WRITTEN.with(
                            primary.name() + " has received writes since the promotion, which this RedisCluster lacks;"
                                    + " move its clients here and reconcile the data, then remove spec.source");
                    return written;
                }
            }
            return fences(source);
        } catch (Obstacle | JedisException e) {
            Obstacle cause = SourceErrors.of(e);
            if (cause.reason() == ExternalReady.NO_PRIMARY) {
                return SourceFenced.SOURCE_IS_REPLICA.with(
                        "the source has become a replica, and its primary is not checked for writes; if this is"
                                + " intended, remove spec.source");
            }
            return SourceFenced.SOURCE_UNREACHABLE.with("the source cannot be checked for writes (" + cause.getMessage()
                    + "); if it is retired, remove spec.source");
        }
    }

    private boolean wasWritten(Node primary, Duration sincePromotion) {
        WriteCounts counts;
        try {
            counts = WriteCounts.read(primary, !fenced);
        } catch (JedisDataException e) {
            if (fenced) {
                return false; // The fence is checked next.
            }
            throw e;
        }
        boolean startedLater = counts.uptimeSeconds() < sincePromotion.toSeconds();
        long before = baseline.computeIfAbsent(counts.process(), process -> startedLater ? 0 : counts.total());
        // CONFIG RESETSTAT sets the counts to 0.
        return counts.total() != before && counts.total() > 0;
    }

    private StatusCondition fences(SourceNodes source) {
        Optional<Node> open = source.all().stream()
                .filter(node -> !SourceFence.isFenced(node).orElse(false))
                .findFirst();
        if (open.isEmpty()) {
            return SourceFenced.WRITES_REJECTED.with(
                    "the source rejects writes; when it is retired, remove spec.source");
        }
        if (fenced) {
            return SourceFenced.FENCE_LIFTED.with(
                    open.get().name() + " is no longer fenced and can accept writes; shut the source down, or run"
                            + " CONFIG SET min-replicas-to-write 1000000000 there");
        }
        return SourceFenced.NOT_FENCED.with(
                "the source would accept writes, but none was seen since the promotion; shut it down, then remove"
                        + " spec.source");
    }
}
