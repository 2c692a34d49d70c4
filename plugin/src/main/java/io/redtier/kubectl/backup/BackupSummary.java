package io.redtier.kubectl.backup;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.Condition;
import io.redtier.crds.backup.RedisBackupStatus;
import io.redtier.crds.conditions.BackupConditions.Verified;
import io.redtier.crds.conditions.Reason;
import io.redtier.kubectl.kube.Kubectl;
import io.redtier.kubectl.status.StatusReader;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * A RedisBackup at a glance, also as JSON. Immutable; unknown values are null.
 *
 * @param time when the backup started, or else when it was requested
 * @param reason of the condition Verified; null until the operator has seen the backup
 * @param message the message of that condition, and the progress
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record BackupSummary(
        String namespace,
        String name,
        String cluster,
        String phase,
        String time,
        String size,
        Long keys,
        String location,
        String reason,
        String message) {

    private static final List<Reason> NEED_ACTION = List.of(
            Verified.CLUSTER_NOT_FOUND,
            Verified.DESTINATION_MISSING,
            Verified.PERSISTENT_VOLUME_CLAIM_MISSING,
            Verified.PERSISTENT_VOLUME_CLAIM_NOT_ALLOWED,
            Verified.SECRET_MISSING,
            Verified.SECRET_NOT_ALLOWED,
            Verified.SERVICE_ACCOUNT_MISSING,
            Verified.SERVICE_ACCOUNT_NOT_ALLOWED);

    /** Returns the summary of a RedisBackup. */
    public static BackupSummary of(JsonNode backup) {
        RedisBackupStatus status = StatusReader.read(backup, RedisBackupStatus.class);
        Optional<Condition> verified = Verified.TYPE.findIn(status.getConditions());
        return new BackupSummary(
                Kubectl.namespace(backup),
                Kubectl.name(backup),
                backup.at("/spec/clusterRef/name").asText(),
                backup.at("/status/phase").asText("Pending"),
                Objects.requireNonNullElse(
                        status.getStartedAt(),
                        backup.at("/metadata/creationTimestamp").asText()),
                status.getSize(),
                status.getKeys(),
                status.getPath() == null ? null : root(backup.at("/status/destination")) + "/" + status.getPath(),
                verified.map(Condition::getReason).orElse(null),
                verified.map(Condition::getMessage).orElse("waiting for the operator")
                        + (status.getProgress() == null ? "" : " (" + status.getProgress() + ")"));
    }

    public boolean succeeded() {
        return phase.equals("Succeeded");
    }

    public boolean finished() {
        return succeeded() || phase.equals("Failed");
    }

    /** Returns whether the backup cannot start until a user corrects something. */
    public boolean needsAction() {
        return NEED_ACTION.stream().anyMatch(one -> one.name().equals(reason));
    }

    /** Returns the age of the data, such as {@code 26h}. */
    public String age(Instant now) {
        Duration age = Duration.between(Instant.parse(time), now);
        if (age.toDays() >= 2) {
            return age.toDays() + "d";
        }
        if (age.toHours() >= 2) {
            return age.toHours() + "h";
        }
        return age.toMinutes() >= 2 ? age.toMinutes() + "m" : Math.max(0, age.toSeconds()) + "s";
    }

    private static String root(JsonNode destination) {
        if (destination.has("pvc")) {
            return "pvc://" + destination.at("/pvc/claimName").asText();
        }
        String prefix = destination.at("/s3/prefix").asText();
        return "s3://" + destination.at("/s3/bucket").asText() + (prefix.isEmpty() ? "" : "/" + prefix);
    }
}
