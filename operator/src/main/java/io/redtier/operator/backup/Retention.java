package io.redtier.operator.backup;

import io.fabric8.kubernetes.client.utils.Serialization;
import io.redtier.crds.backup.BackupPhase;
import io.redtier.crds.backup.RedisBackup;
import io.redtier.crds.rediscluster.RetentionSpec;
import io.redtier.crds.storage.BackupDestination;
import io.redtier.runtime.document.values.Durations;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Chooses the backups of a schedule that go when another one is good. Those that were made by hand stay. Pure. */
final class Retention {

    private Retention() {}

    /** So many at once: the pod that deletes them has few words to say which are gone. */
    private static final int AT_ONCE = 20;

    private static final int DEFAULT_COUNT = 5;

    /** Returns the maximum number of scheduled backups to keep. */
    static int count(RetentionSpec spec) {
        Integer count = spec.getCount();
        if (count != null && count != RetentionSpec.UNSET_COUNT) {
            return count;
        }
        return spec.getMaxAge() == null ? DEFAULT_COUNT : RetentionSpec.MAX_COUNT;
    }

    /**
     * Returns the scheduled backups to delete once the next backup is verified, oldest first. The next backup counts toward the
     * limit, and is not in {@code all}.
     */
    static List<RedisBackup> expired(List<RedisBackup> all, RetentionSpec spec, Instant now) {
        List<RedisBackup> good = all.stream()
                .filter(backup -> Schedules.isScheduled(backup) && is(backup, BackupPhase.Succeeded))
                .sorted(Comparator.comparing(Retention::startedAt).reversed())
                .toList();
        int others = count(spec) - 1;
        Optional<Instant> oldest = Optional.ofNullable(spec.getMaxAge()).map(age -> now.minus(Durations.parse(age)));
        return IntStream.range(0, good.size())
                .filter(index -> index >= others
                        || oldest.filter(startedAt(good.get(index))::isBefore).isPresent())
                .mapToObj(good::get)
                .sorted(Comparator.comparing(Retention::startedAt))
                .limit(AT_ONCE)
                .toList();
    }

    /** Returns whether a pod for {@code current} can delete the files in {@code earlier}. Deleting needs no KMS key. */
    static boolean isSamePlace(BackupDestination current, BackupDestination earlier) {
        return earlier != null && withoutKey(current).equals(withoutKey(earlier));
    }

    private static BackupDestination withoutKey(BackupDestination destination) {
        BackupDestination copy = Serialization.unmarshal(Serialization.asJson(destination), BackupDestination.class);
        if (copy.getS3() != null) {
            copy.getS3().setKmsKeyId(null);
        }
        return copy;
    }

    /** Failed ones that say nothing any more, since a later one is good. */
    static List<RedisBackup> outdatedFailures(List<RedisBackup> all) {
        Optional<Instant> lastGood = all.stream()
                .filter(backup -> is(backup, BackupPhase.Succeeded))
                .map(Retention::startedAt)
                .max(Comparator.naturalOrder());
        return all.stream()
                .filter(backup -> Schedules.isScheduled(backup) && is(backup, BackupPhase.Failed))
                .filter(backup -> lastGood.filter(created(backup)::isBefore).isPresent())
                .toList();
    }

    static boolean is(RedisBackup backup, BackupPhase phase) {
        return backup.getStatus() != null && backup.getStatus().getPhase() == phase;
    }

    static Instant startedAt(RedisBackup backup) {
        return Optional.ofNullable(backup.getStatus().getStartedAt())
                .map(Instant::parse)
                .orElseGet(() -> created(backup));
    }

    static Instant created(RedisBackup backup) {
        return Instant.parse(backup.getMetadata().getCreationTimestamp());
    }
}
