package io.redtier.operator.rediscluster;

import io.redtier.crds.conditions.FeatureConditions.FleetRolloutPending;
import io.redtier.crds.conditions.StatusCondition;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.OperatorConfig;
import io.redtier.operator.backup.BackupSchedule;
import io.redtier.operator.backup.RestoreReconciler;
import io.redtier.operator.image.ImageSettings;
import io.redtier.operator.migration.follow.FollowReport;
import io.redtier.operator.migration.follow.FollowStep;
import io.redtier.operator.rediscluster.ApplyPhase.Applied;
import io.redtier.operator.rediscluster.ResolvePhase.Resolved;
import io.redtier.operator.rediscluster.autoscaling.PeakMeter;
import io.redtier.operator.rediscluster.effectivespec.AutoscalingStep;
import io.redtier.operator.rediscluster.effectivespec.EffectiveSpec;
import io.redtier.operator.rediscluster.effectivespec.MinorUpgradeStep;
import io.redtier.operator.rediscluster.fleet.FleetRollouts;
import io.redtier.operator.rediscluster.memory.ClusterMemory;
import io.redtier.operator.rediscluster.observation.ClusterState;
import io.redtier.operator.rediscluster.status.StatusDraft;
import io.redtier.operator.usage.LatestUsage;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.time.Duration;
import java.util.Optional;

/** The steps of optional features that record their progress in the status. Thread-safe. */
@Singleton
final class FeatureSteps {

    private final FollowStep follow;
    private final FleetRollouts fleet;
    private final BackupSchedule backups;
    private final RestoreReconciler restore;
    private final AutoscalingStep autoscaling;
    private final MinorUpgradeStep upgrades;

    FeatureSteps(
            FollowStep follow,
            PeakMeter peaks,
            LatestUsage usage,
            FleetRollouts fleet,
            ClusterMemory memory,
            ImageSettings images,
            OperatorConfig config,
            Clock clock) {
        this.follow = follow;
        this.fleet = fleet;
        this.backups = new BackupSchedule(memory, clock);
        this.restore = new RestoreReconciler(images, clock);
        this.autoscaling = new AutoscalingStep(memory, clock, peaks, usage);
        this.upgrades = new MinorUpgradeStep(clock, config.lease().namespace(), fleet);
    }

    /** Runs the features, adds their progress to the draft, and returns the report of a migration. */
    Optional<FollowReport> run(
            Reconciliation pass, Resolved resolved, Applied applied, ClusterState state, StatusDraft draft) {
        RedisCluster cluster = pass.cluster;
        EffectiveSpec spec = resolved.spec();
        BackupSchedule.Report scheduled = backups.apply(cluster, pass.context.getClient());
        draft.add(scheduled.condition());
        draft.edit(status -> status.setLastBackup(scheduled.last()));
        draft.edit(status -> status.setBackupSchedule(scheduled.schedule()));

        RestoreReconciler.Restored restored = restore.apply(cluster, state, pass.context);
        draft.add(restored.condition());
        draft.edit(status -> status.setRestored(restored.status()));

        if (!spec.holdsReplicas()) {
            AutoscalingStep.Report scaled = autoscaling.apply(cluster, applied.observed(), state, pass.context);
            draft.add(scaled.condition());
            draft.edit(status -> status.setAutoscaling(scaled.status()));
            draft.edit(status -> status.setSizing(scaled.sizing()));
        }

        MinorUpgradeStep.Report upgraded =
                upgrades.apply(cluster, spec.requestedVersion(), state, spec.window(), pass.context);
        draft.add(upgraded.condition());
        draft.edit(status -> status.setUpdate(upgraded.status()));
        // An upgrade can change the place.
        reportFleetPlace(pass, applied, draft);

        Optional<FollowReport> followed = resolved.source()
                .map(records ->
                        follow.apply(cluster, records, state, applied.observed().credentials(), pass.context));
        followed.ifPresent(report -> {
            report.conditions().forEach(condition -> draft.add(Optional.of(condition)));
            draft.edit(status -> status.setSource(report.status()));
        });
        return followed;
    }

    private void reportFleetPlace(Reconciliation pass, Applied applied, StatusDraft draft) {
        Optional<StatusCondition> condition = fleet.condition(pass.cluster);
        draft.add(condition);
        draft.edit(status -> status.setRolloutHalt(fleet.halt(pass.cluster).orElse(null)));
        if (!applied.mayRoll()
                && condition
                        .filter(one -> one.is(FleetRolloutPending.ROLLING_OUT))
                        .isPresent()) {
            pass.repeatWithin(Duration.ofSeconds(1));
        }
    }
}
