package io.redtier.operator.rediscluster;

import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.backup.BackupSchedule;
import io.redtier.operator.backup.RestoreReconciler;
import io.redtier.operator.rediscluster.observation.ClusterState;
import io.redtier.operator.rediscluster.status.StatusReport.StatusContext;
import io.redtier.operator.webhook.InjectionSettings;
import java.time.Clock;

/** Has backups made when they are due, and a new RedisCluster begin with one. Thread-safe. */
final class BackupStep {

    private final BackupSchedule schedule;
    private final RestoreReconciler restoring;

    /** @param images where the program comes from that stores backups and gives them back */
    BackupStep(InjectionSettings images, Clock clock) {
        this.schedule = new BackupSchedule(clock);
        this.restoring = new RestoreReconciler(images, clock);
    }

    /** @return {@code more} with what there is of backups */
    StatusContext apply(RedisCluster cluster, ClusterState state, StatusContext more, Context<RedisCluster> context) {
        return more.with(schedule.apply(cluster, context.getClient()), restoring.apply(cluster, state, context));
    }

    /** To be called when a RedisCluster is deleted. */
    void forget(RedisCluster cluster) {
        schedule.forget(cluster);
    }
}
