package io.redtier.operator.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.utils.Serialization;
import io.redtier.crds.backup.RedisBackup;
import io.redtier.crds.conditions.StatusCondition;
import io.redtier.crds.conditions.StatusCondition.Truth;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.schedule.CronSchedule;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BackupHealthTest {

    private static final String SPEC =
            "backup: {schedule: '0 3 * * *', timeZone: UTC, window: 2h, suspend: false, retention: {count: 5}}";
    private static final RedisBackup OF_THE_20TH = Backups.of("shop-1", "2026-12-20T03:00:05Z", "Succeeded");
    private static final RedisBackup FAILED = Backups.of("shop-2", "2026-12-21T03:00:05Z", "Failed");

    @Test
    void lastNightsIsEnoughUntilTheWindowOfTheNextOneIsOver() {
        assertThat(condition("2026-12-20T12:00:00Z", OF_THE_20TH).truth()).isEqualTo(Truth.TRUE);
        assertThat(condition("2026-12-21T04:59:00Z", OF_THE_20TH).truth()).isEqualTo(Truth.TRUE);

        StatusCondition late = condition("2026-12-21T05:01:00Z", OF_THE_20TH, FAILED);
        assertThat(late.truth()).isEqualTo(Truth.FALSE);
        assertThat(late.reason()).isEqualTo("Overdue");
        assertThat(late.message())
                .isEqualTo("no backup has succeeded since 2026-12-21T03:00:00Z; last successful backup: shop-1 from"
                        + " 2026-12-20T03:00:05Z with 7 keys, 1.0 KiB. Last failure: the disk is full");
    }

    @Test
    void noneIsMissingBeforeTheFirstOneWasDue() {
        assertThat(conditionOf("", "2026-12-20T12:00:00Z")).isEqualTo("NotDueYet");
        String since = "conditions: [{type: BackupHealthy, status: Unknown, reason: NotDueYet,"
                + " lastTransitionTime: '2026-12-20T12:00:00Z'}]";
        assertThat(conditionOf(since, "2026-12-21T04:00:00Z")).isEqualTo("NotDueYet");
        assertThat(conditionOf(since, "2026-12-21T05:30:00Z")).isEqualTo("Overdue");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "conditions: [{type: BackupHealthy, status: 'False', reason: ScheduleInvalid}]",
                "conditions: [{type: BackupHealthy, status: Unknown, reason: Suspended, lastTransitionTime: '2026-12-02T00:00:00Z'}]",
                "backupSchedule: {schedule: '@monthly', timeZone: UTC, since: '2026-12-01T00:00:00Z'}"
            })
    void aCorrectedResumedOrChangedScheduleIsNotOverdueForEarlierTimes(String status) {
        assertThat(conditionOf(status, "2026-12-20T12:00:00Z")).isEqualTo("NotDueYet");

        String recorded = "backupSchedule: "
                + Serialization.asJson(
                        BackupHealth.inEffect(Backups.cluster(SPEC, status), Instant.parse("2026-12-20T12:00:00Z"))
                                .orElseThrow());
        assertThat(conditionOf(recorded, "2026-12-21T04:00:00Z")).isEqualTo("NotDueYet");
        assertThat(conditionOf(recorded, "2026-12-21T05:30:00Z")).isEqualTo("Overdue");
    }

    private static String conditionOf(String status, String now) {
        return BackupHealth.condition(
                        Backups.cluster(SPEC, status), schedule(Instant.parse(now)), List.of(), Instant.parse(now))
                .reason();
    }

    @Test
    void oneByHandCountsAndASuspendedScheduleIsSaid() {
        assertThat(condition("2026-12-21T12:00:00Z", Backups.byHand("own", "2026-12-21T11:00:00Z"))
                        .truth())
                .isEqualTo(Truth.TRUE);
        assertThat(BackupHealth.condition(
                                Backups.cluster(SPEC.replace("suspend: false", "suspend: true"), ""),
                                schedule(Instant.parse("2026-12-21T12:00:00Z")),
                                List.of(),
                                Instant.parse("2026-12-21T12:00:00Z"))
                        .reason())
                .isEqualTo("Suspended");
    }

    private static StatusCondition condition(String now, RedisBackup... all) {
        RedisCluster cluster =
                Backups.cluster(SPEC, "conditions: [{type: BackupHealthy, status: 'True', reason: Verified}]");
        return BackupHealth.condition(cluster, schedule(Instant.parse(now)), List.of(all), Instant.parse(now));
    }

    private static CronSchedule schedule(Instant now) {
        return Schedules.of(Backups.cluster(SPEC, "").getSpec().getBackup(), now);
    }
}
