package io.redtier.operator.migration.follow;

import io.redtier.crds.conditions.MigrationConditions.Promoted;
import io.redtier.crds.conditions.StatusCondition;
import io.redtier.crds.conditions.StatusCondition.Truth;
import io.redtier.crds.externalredis.ExternalRedis;
import io.redtier.crds.rediscluster.Promotion;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.rediscluster.SourceStatus;
import io.redtier.operator.migration.CutOverProgress;
import io.redtier.operator.migration.Migration;
import io.redtier.operator.migration.PromotionGate;
import io.redtier.operator.rediscluster.execution.PlanExecution;
import io.redtier.operator.rediscluster.memory.ClusterMemory;
import io.redtier.operator.rediscluster.memory.ClusterMemory.Slot;
import io.redtier.operator.rediscluster.plan.Plan;
import io.redtier.operator.rediscluster.plan.SourceCopy;
import io.redtier.operator.rediscluster.redis.ClusterCredentials;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jboss.logging.Logger;

/** Carries out, or cancels, the promotion that {@code spec.source.promote} requests. Thread-safe. */
final class PromotionStep {

    private static final Logger LOG = Logger.getLogger(PromotionStep.class);

    private static final String UNOBSERVED = "promoted while the operator was interrupted; the copy had every write,"
            + " but Redis pods without an append-only file lose writes if they restarted meanwhile."
            + " Check their restarts before you retire the source";

    private final Migration migration;
    private final PlanExecution execution;
    private final Clock clock;
    /** Set while no commit of this or an earlier operator can still be applied, so that a fence may be lifted. */
    private final Slot<Boolean> noCommitPending;

    /** @param condition the condition {@code Promoted}; empty if no promotion is requested */
    record Outcome(Optional<StatusCondition> condition, Optional<Duration> retryAfter) {

        private static Outcome of(Optional<StatusCondition> condition) {
            return new Outcome(condition, Optional.empty());
        }
    }

    PromotionStep(ClusterMemory memory, Migration migration, PlanExecution execution, Clock clock) {
        this.noCommitPending = memory.slot();
        this.migration = migration;
        this.execution = execution;
        this.clock = clock;
    }

    /**
     * Does the next step. The record shows afterwards whether the RedisCluster is promoted.
     *
     * @param external null if the ExternalRedis does not exist or may not be used
     * @param status receives the time of the comparison
     */
    Outcome apply(
            RedisCluster cluster,
            ExternalRedis external,
            SourceCopy copy,
            ClusterCredentials credentials,
            PromotionGate gate,
            RecordStore records,
            SourceStatus status) {
        String uid = cluster.getMetadata().getUid();
        if (noCommitPending.get(uid) == null) {
            if (records.get().has(SourceRecord.CUT_OVER_STARTED_AT)) {
                records.invalidatePendingWrites();
            }
            noCommitPending.put(uid, true);
        }
        Promotion promotion = cluster.getSpec().getSource().getPromote();
        if (promotion == null) {
            status.setComparedAt(null);
            return Outcome.of(cancel(cluster, external, records));
        }
        if (!records.get().has(SourceRecord.COPIED_AT)) {
            return Outcome.of(Optional.of(Promoted.COPY_INCOMPLETE.with(
                    "the promotion waits until the first copy is complete; see the conditions SourceCompatible and"
                            + " Following")));
        }
        if (promotion == Promotion.Force
                && !copy.followers().isEmpty()
                && copy.followers().stream()
                        .allMatch(node -> node.isBlank() && !node.data().linkUp())) {
            return Outcome.of(Optional.of(Promoted.COPY_LOST.with(
                    "the copy was lost when its Redis pods restarted, so there is no data to promote; bring the source"
                            + " back, or restore a backup into a new RedisCluster")));
        }
        if (!records.get().has(SourceRecord.CUT_OVER_STARTED_AT)) {
            records.put(records.get().with(SourceRecord.CUT_OVER_STARTED_AT, now()));
        }
        CutOverProgress progress = migration.cutOver(
                cluster,
                external,
                copy.followers(),
                credentials,
                gate,
                counters -> {
                    noCommitPending.remove(uid);
                    records.put(records.get()
                            .with(SourceRecord.PROMOTED_AT, now())
                            .with(SourceRecord.PROMOTION, promotion.name())
                            .with(SourceRecord.RISKS, gate.risks().orElse(null))
                            .with(SourceRecord.WRITE_COUNTERS, counters.isEmpty() ? null : counters));
                },
                () -> promote(cluster, copy, credentials));
        status.setComparedAt(progress.comparedAt().map(CopyProgress::seconds).orElse(null));
        if (progress.condition().truth() == Truth.TRUE) {
            records.put(records.get()
                    .with(SourceRecord.RESULT_REASON, progress.condition().reason())
                    .with(SourceRecord.RESULT_MESSAGE, progress.condition().message())
                    .with(SourceRecord.COMPARED_AT, status.getComparedAt())
                    .with(
                            SourceRecord.PAUSE_MILLIS,
                            progress.pause()
                                    .map(pause -> String.valueOf(pause.toMillis()))
                                    .orElse(null)));
        }
        return new Outcome(Optional.of(progress.condition()), Optional.of(progress.retryAfter()));
    }

    /** A step that fails here is planned again, because the promotion is recorded. */
    private void promote(RedisCluster cluster, SourceCopy copy, ClusterCredentials credentials) {
        execution
                .execute(
                        new Plan(Optional.empty(), copy.promotion(), List.of()),
                        cluster.getMetadata().getNamespace(),
                        credentials,
                        List.of())
                .failure()
                .ifPresent(LOG::warn);
    }

    private Optional<StatusCondition> cancel(RedisCluster cluster, ExternalRedis external, RecordStore records) {
        if (!records.get().has(SourceRecord.CUT_OVER_STARTED_AT)) {
            if (records.get().has(SourceRecord.CUT_OVER_CANCELED_AT) && external != null) {
                migration.liftRemainingFence(cluster, external);
            }
            return Optional.empty();
        }
        Optional<StatusCondition> pending = migration.abort(cluster, external);
        if (pending.isEmpty()) {
            records.put(records.get()
                    .with(SourceRecord.CUT_OVER_STARTED_AT, null)
                    .with(SourceRecord.CUT_OVER_CANCELED_AT, now()));
        }
        return pending;
    }

    /** Returns the condition {@code Promoted} of a RedisCluster whose promotion is recorded. */
    static StatusCondition result(SourceRecord record) {
        if (!record.has(SourceRecord.COMPLETED_AT)) {
            return Promoted.PROMOTING.with("the promotion is decided, and the Redis nodes are becoming writable");
        }
        // The result is missing if the operator stopped right after the promotion.
        boolean forced = record.get(SourceRecord.PROMOTION).equals(Optional.of(Promotion.Force.name()));
        return record.get(SourceRecord.RESULT_REASON)
                .flatMap(Promoted.TYPE::reason)
                .orElse(forced ? Promoted.FORCED : Promoted.CUT_OVER_COMPLETE)
                .with(record.get(SourceRecord.RESULT_MESSAGE)
                        .orElse(
                                forced
                                        ? "promoted by force; writes after status.source.lastInSyncAt may be lost"
                                                + record.get(SourceRecord.RISKS)
                                                        .map(risks -> "; " + risks)
                                                        .orElse("")
                                        : UNOBSERVED));
    }

    private String now() {
        return CopyProgress.seconds(clock.instant());
    }
}
