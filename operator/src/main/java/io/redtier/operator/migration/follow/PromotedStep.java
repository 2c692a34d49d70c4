package io.redtier.operator.migration.follow;

import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.redtier.crds.conditions.StatusCondition;
import io.redtier.crds.externalredis.ExternalRedis;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.rediscluster.SourceStatus;
import io.redtier.operator.migration.Migration;
import io.redtier.operator.migration.model.Following;
import io.redtier.operator.rediscluster.memory.ClusterMemory;
import io.redtier.operator.rediscluster.memory.ClusterMemory.Slot;
import io.redtier.operator.rediscluster.model.ClusterSpec;
import io.redtier.operator.rediscluster.observation.ClusterState;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Completes a recorded promotion, removes the relay, and watches the source for writes. Thread-safe. */
final class PromotedStep {

    private static final Duration WATCH_EVERY = Duration.ofSeconds(10);
    private static final Duration SOON = Duration.ofMillis(200);

    private final Migration migration;
    private final Relays relays;
    private final Clock clock;
    private final Slot<Watched> watched;

    private record Watched(Instant at, StatusCondition condition) {}

    PromotedStep(ClusterMemory memory, Migration migration, Relays relays, Clock clock) {
        this.watched = memory.slot();
        this.migration = migration;
        this.relays = relays;
        this.clock = clock;
    }

    FollowReport apply(
            RedisCluster cluster,
            RecordStore records,
            SourceStatus status,
            ClusterState state,
            Context<RedisCluster> context) {
        boolean promoting = Following.isPromoting(cluster);
        if (promoting && !state.observation().isReadOnlyCopy()) {
            records.put(records.get().with(SourceRecord.COMPLETED_AT, CopyProgress.seconds(clock.instant())));
        }
        status.setLagBytes(null);
        status.setLagSeconds(null);
        status.setEstimatedSecondsRemaining(null);
        List<StatusCondition> conditions = new ArrayList<>(List.of(PromotionStep.result(records.get())));
        // Clients wait for the end of the promotion, so all other work is left to the next reconciliation.
        if (!promoting) {
            if (!ClusterSpec.isPaused(cluster)) {
                relays.remove(cluster, context);
            }
            if (cluster.getSpec().getSource() != null) {
                conditions.add(watch(cluster, state, context));
            }
        }
        return new FollowReport(
                conditions, records.get().applyTo(status), false, promoting ? Optional.of(SOON) : Optional.empty());
    }

    /** A source that is gone takes seconds to check, so repairs go first. */
    private StatusCondition watch(RedisCluster cluster, ClusterState state, Context<RedisCluster> context) {
        String uid = cluster.getMetadata().getUid();
        Watched last = watched.get(uid);
        if (last == null || state.serves() && !last.at().plus(WATCH_EVERY).isAfter(clock.instant())) {
            StatusCondition condition = migration.watch(cluster, externalOrNull(cluster, context));
            last = new Watched(clock.instant(), condition);
            watched.put(uid, last);
        }
        return last.condition();
    }

    private static ExternalRedis externalOrNull(RedisCluster cluster, Context<RedisCluster> context) {
        try {
            return SourceChecks.external(cluster, context.getClient());
        } catch (FollowException e) {
            return null;
        }
    }
}
