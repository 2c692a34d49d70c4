package io.redtier.operator.backup;

import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.redtier.crds.backup.BackedUpCluster;
import io.redtier.crds.backup.RedisBackup;
import io.redtier.crds.backup.RedisBackupSpec;
import io.redtier.crds.conditions.FeatureConditions.BackupHealthy;
import io.redtier.crds.conditions.Reason;
import io.redtier.crds.conditions.StatusCondition;
import io.redtier.crds.rediscluster.BackupScheduleStatus;
import io.redtier.crds.rediscluster.BackupSpec;
import io.redtier.crds.rediscluster.LastBackupStatus;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.rediscluster.RetentionStatus;
import io.redtier.operator.Labels;
import io.redtier.operator.rediscluster.memory.ClusterMemory;
import io.redtier.operator.rediscluster.memory.ClusterMemory.Slot;
import io.redtier.operator.rediscluster.metadata.AddedMetadata;
import io.redtier.operator.rediscluster.model.ClusterSpec;
import io.redtier.operator.schedule.CronSchedule;
import io.redtier.operator.status.ServerRefusal;
import io.redtier.runtime.document.values.Durations;
import java.net.HttpURLConnection;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Creates the RedisBackups that are due, and says whether there is a good one. Thread-safe. */
public final class BackupSchedule {

    private static final Duration LOOK_EVERY = Duration.ofSeconds(10);

    private final Clock clock;
    private final Slot<Look> looks;
    private final Slot<Forecast> forecasts;

    private record Forecast(Long generation, RetentionStatus retention) {}

    private record Look(Long generation, Instant at, Report report) {}

    /**
     * What the status of a RedisCluster says.
     *
     * @param last null where there is none
     * @param schedule null while no schedule is in effect
     */
    public record Report(Optional<StatusCondition> condition, LastBackupStatus last, BackupScheduleStatus schedule) {
        private static final Report NONE = new Report(Optional.empty(), null, null);
    }

    public BackupSchedule(ClusterMemory memory, Clock clock) {
        this.looks = memory.slot();
        this.forecasts = memory.slot();
        this.clock = clock;
    }

    public Report apply(RedisCluster cluster, KubernetesClient client) {
        String uid = cluster.getMetadata().getUid();
        if (cluster.getSpec().getBackup() == null) {
            looks.remove(uid);
            return Report.NONE;
        }
        Instant now = clock.instant();
        Look last = looks.get(uid);
        if (last == null
                || !last.generation().equals(cluster.getMetadata().getGeneration())
                || last.at().plus(LOOK_EVERY).isBefore(now)) {
            Report before = last == null ? Report.NONE : last.report();
            last = new Look(cluster.getMetadata().getGeneration(), now, look(cluster, client, now, before));
            looks.put(uid, last);
        }
        return last.report();
    }

    private Report look(RedisCluster cluster, KubernetesClient client, Instant now, Report before) {
        try {
            CronSchedule schedule = Schedules.of(cluster.getSpec().getBackup(), now);
            List<RedisBackup> all = of(cluster, client);
            createDue(cluster, schedule, all, client, now);
            Optional<BackupScheduleStatus> inEffect = BackupHealth.inEffect(cluster, now);
            inEffect.ifPresent(
                    status -> status.setRetention(retention(cluster, schedule, Instant.parse(status.getSince()))));
            return new Report(
                    Optional.of(BackupHealth.condition(cluster, schedule, all, now)),
                    BackupHealth.lastGood(all).map(BackupSchedule::last).orElse(null),
                    inEffect.orElse(null));
        } catch (IllegalArgumentException e) {
            return failed(BackupHealthy.SCHEDULE_INVALID, e.getMessage());
        } catch (KubernetesClientException e) {
            if (e.getCode() == HttpURLConnection.HTTP_NOT_FOUND) {
                return failed(
                        BackupHealthy.DEFINITION_MISSING,
                        "the RedisBackup CRD is not installed; install the CRDs of "
                                + "this version (kubectl apply -f crds)");
            }
            // Else the next look will tell.
            return ServerRefusal.is(e)
                    ? failed(BackupHealthy.NOT_ALLOWED, "backups cannot be managed: " + ServerRefusal.advice(e))
                    : before;
        }
    }

    /** Returns the forecast of the retention, which is expensive and therefore computed once per spec. */
    private RetentionStatus retention(RedisCluster cluster, CronSchedule schedule, Instant since) {
        String uid = cluster.getMetadata().getUid();
        Long generation = cluster.getMetadata().getGeneration();
        Forecast forecast = forecasts.get(uid);
        if (forecast == null || !forecast.generation().equals(generation)) {
            forecast = new Forecast(
                    generation,
                    RetentionForecast.of(cluster.getSpec().getBackup().getRetention(), schedule, since));
            forecasts.put(uid, forecast);
        }
        return forecast.retention();
    }

    private static Report failed(Reason reason, String message) {
        return new Report(Optional.of(reason.with(message)), null, null);
    }

    static List<RedisBackup> of(RedisCluster cluster, KubernetesClient client) {
        return client
                .resources(RedisBackup.class)
                .inNamespace(cluster.getMetadata().getNamespace())
                .list()
                .getItems()
                .stream()
                .filter(backup -> backup.getSpec()
                        .getClusterRef()
                        .getName()
                        .equals(cluster.getMetadata().getName()))
                .toList();
    }

    private static void createDue(
            RedisCluster cluster, CronSchedule schedule, List<RedisBackup> all, KubernetesClient client, Instant now) {
        BackupSpec spec = cluster.getSpec().getBackup();
        Instant created = Instant.parse(cluster.getMetadata().getCreationTimestamp());
        Optional<Instant> due = schedule.last(now)
                .filter(time -> !Boolean.TRUE.equals(spec.getSuspend()) && !ClusterSpec.isPaused(cluster))
                .filter(time -> !time.isBefore(created))
                .filter(time -> time.plus(Durations.parse(spec.getWindow())).isAfter(now));
        if (due.isEmpty()) {
            return;
        }
        String name = Schedules.name(cluster.getMetadata().getName(), due.get());
        if (all.stream().anyMatch(backup -> backup.getMetadata().getName().equals(name))) {
            return;
        }
        RedisBackup backup = new RedisBackup();
        // No owner: backups outlive their RedisCluster.
        backup.setMetadata(AddedMetadata.ofKept(cluster)
                .addTo(new ObjectMetaBuilder()
                        .withName(name)
                        .withNamespace(cluster.getMetadata().getNamespace())
                        .addToLabels(Schedules.LABEL, cluster.getMetadata().getName())
                        .addToLabels("app.kubernetes.io/managed-by", Labels.MANAGER)
                        .build()));
        RedisBackupSpec wanted = new RedisBackupSpec();
        BackedUpCluster ref = new BackedUpCluster();
        ref.setName(cluster.getMetadata().getName());
        wanted.setClusterRef(ref);
        backup.setSpec(wanted);
        client.resource(backup).serverSideApply();
    }

    private static LastBackupStatus last(RedisBackup backup) {
        LastBackupStatus last = new LastBackupStatus();
        last.setName(backup.getMetadata().getName());
        last.setTime(backup.getStatus().getStartedAt());
        last.setKeys(backup.getStatus().getKeys());
        last.setSize(backup.getStatus().getSize());
        return last;
    }
}
