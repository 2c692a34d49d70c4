package io.redtier.operator.backup;

import io.redtier.crds.backup.BackupPhase;
import io.redtier.crds.backup.RedisBackup;
import io.redtier.crds.conditions.FeatureConditions.BackupHealthy;
import io.redtier.crds.conditions.StatusCondition;
import io.redtier.crds.rediscluster.BackupScheduleStatus;
import io.redtier.crds.rediscluster.BackupSpec;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.schedule.CronSchedule;
import io.redtier.runtime.document.values.Durations;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Condition BackupHealthy: whether there is a backup of the last time that one was due. Pure. */
final class BackupHealth {

    private BackupHealth() {}

    /** The last one that could be restored. */
    static Optional<RedisBackup> lastGood(List<RedisBackup> all) {
        return all.stream()
                .filter(backup -> Retention.is(backup, BackupPhase.Succeeded))
                .max(Comparator.comparing(Retention::startedAt));
    }

    static StatusCondition condition(RedisCluster cluster, CronSchedule schedule, List<RedisBackup> all, Instant now) {
        BackupSpec spec = cluster.getSpec().getBackup();
        Optional<RedisBackup> good = lastGood(all);
        String last = good.map(BackupHealth::describe).orElse("none");
        if (Boolean.TRUE.equals(spec.getSuspend())) {
            return BackupHealthy.SUSPENDED.with(
                    "spec.backup.suspend is set, so no backups are scheduled; last successful backup: " + last);
        }
        Duration window = Durations.parse(spec.getWindow());
        // The last one whose time is over.
        Optional<Instant> expected = schedule.last(now.minus(window));
        boolean isDue =
                expected.filter(due -> !due.isBefore(since(cluster, now))).isPresent();
        if (good.filter(backup -> !isDue || !Retention.startedAt(backup).isBefore(expected.get()))
                .isPresent()) {
            return BackupHealthy.VERIFIED.with(last);
        }
        if (!isDue) {
            return BackupHealthy.NOT_DUE_YET.with(
                    "the first backup is scheduled for " + schedule.next(now).orElse(now));
        }
        return BackupHealthy.OVERDUE.with(
                "no backup has succeeded since " + expected.get() + "; last successful backup: " + last
                        + lastFailure(all).map(why -> ". Last failure: " + why).orElse(""));
    }

    /** Returns the schedule that is in effect, for the status; empty while it is suspended. */
    static Optional<BackupScheduleStatus> inEffect(RedisCluster cluster, Instant now) {
        BackupSpec spec = cluster.getSpec().getBackup();
        if (Boolean.TRUE.equals(spec.getSuspend())) {
            return Optional.empty();
        }
        BackupScheduleStatus status = new BackupScheduleStatus();
        status.setSchedule(spec.getSchedule());
        status.setTimeZone(spec.getTimeZone());
        status.setSince(since(cluster, now).truncatedTo(ChronoUnit.SECONDS).toString());
        return Optional.of(status);
    }

    /** Returns when the present schedule took effect. */
    private static Instant since(RedisCluster cluster, Instant now) {
        if (cluster.getStatus() == null) {
            return now;
        }
        BackupSpec spec = cluster.getSpec().getBackup();
        BackupScheduleStatus recorded = cluster.getStatus().getBackupSchedule();
        if (recorded != null) {
            boolean same = spec.getSchedule().equals(recorded.getSchedule())
                    && spec.getTimeZone().equals(recorded.getTimeZone());
            return same ? Instant.parse(recorded.getSince()) : now;
        }
        // Nothing is recorded while no schedule is in effect, nor by versions before 0.3.
        return BackupHealthy.TYPE
                .findIn(cluster.getStatus().getConditions())
                .filter(before ->
                        !BackupHealthy.SUSPENDED.matches(before) && !BackupHealthy.SCHEDULE_INVALID.matches(before))
                .map(before -> Instant.parse(
                        BackupHealthy.NOT_DUE_YET.matches(before)
                                ? before.getLastTransitionTime()
                                : cluster.getMetadata().getCreationTimestamp()))
                .orElse(now);
    }

    private static String describe(RedisBackup backup) {
        return backup.getMetadata().getName() + " from " + backup.getStatus().getStartedAt() + " with "
                + backup.getStatus().getKeys() + " keys, " + backup.getStatus().getSize();
    }

    private static Optional<String> lastFailure(List<RedisBackup> all) {
        return all.stream()
                .filter(backup -> Retention.is(backup, BackupPhase.Failed) || Retention.is(backup, BackupPhase.Pending))
                .max(Comparator.comparing(Retention::created))
                .map(backup -> backup.getStatus().getConditions().get(0).getMessage());
    }
}
