package io.redtier.operator.backup;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.redtier.crds.backup.RedisBackup;
import io.redtier.crds.backup.RedisBackupStatus;
import java.util.Map;
import java.util.Optional;

/**
 * Records in an annotation that a RedisBackup has started, and its result. Velero restores annotations but no status, and a
 * restored RedisBackup must not run again. Immutable.
 *
 * @param name the name of the RedisBackup. A manifest that is copied under another name requests a new backup
 * @param uid the UID of the RedisBackup that ran
 * @param result null until the backup has succeeded or failed
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
@JsonIgnoreProperties(ignoreUnknown = true)
record BackupRecord(String name, String uid, RedisBackupStatus result) {

    private static final String ANNOTATION = "redtier.io/backup-record";

    /** Velero puts this label on every object that it restores. */
    private static final String VELERO_RESTORE = "velero.io/restore-name";

    static BackupRecord of(RedisBackup backup, RedisBackupStatus result) {
        return new BackupRecord(
                backup.getMetadata().getName(), backup.getMetadata().getUid(), result);
    }

    /** Returns the record of the RedisBackup from which {@code backup} was restored; empty if it was not restored. */
    static Optional<BackupRecord> ofOriginal(RedisBackup backup) {
        Optional<BackupRecord> record = read(backup);
        if (record.isEmpty() && !hasAnnotation(backup) && labels(backup).containsKey(VELERO_RESTORE)) {
            // The original has not started, or ran before version 1.0.0.
            return Optional.of(new BackupRecord(backup.getMetadata().getName(), "", null));
        }
        return record.filter(found -> !backup.getMetadata().getUid().equals(found.uid()));
    }

    /** Returns the JSON merge patch that stores this record; empty if {@code backup} has it. */
    Optional<String> patch(RedisBackup backup) {
        return read(backup).filter(this::equals).isPresent()
                ? Optional.empty()
                : Optional.of(Serialization.asJson(Map.of(
                        "metadata",
                        Map.of("uid", uid, "annotations", Map.of(ANNOTATION, Serialization.asJson(this))))));
    }

    private static Optional<BackupRecord> read(RedisBackup backup) {
        if (!hasAnnotation(backup)) {
            return Optional.empty();
        }
        try {
            return Optional.ofNullable(Serialization.unmarshal(
                            backup.getMetadata().getAnnotations().get(ANNOTATION), BackupRecord.class))
                    .filter(record -> backup.getMetadata().getName().equals(record.name()));
        } catch (KubernetesClientException | IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    private static boolean hasAnnotation(RedisBackup backup) {
        Map<String, String> annotations = backup.getMetadata().getAnnotations();
        return annotations != null && annotations.containsKey(ANNOTATION);
    }

    private static Map<String, String> labels(RedisBackup backup) {
        return Optional.ofNullable(backup.getMetadata().getLabels()).orElse(Map.of());
    }
}
