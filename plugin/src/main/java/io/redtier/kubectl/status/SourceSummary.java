package io.redtier.kubectl.status;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import io.redtier.crds.rediscluster.SourcePhase;
import io.redtier.crds.rediscluster.SourceStatus;
import java.util.ArrayList;
import java.util.List;

/** The progress of a RedisCluster that copies a source, also as JSON. Immutable; unknown values are null. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record SourceSummary(
        String externalRedis,
        SourcePhase phase,
        Long bytesCopied,
        Long estimatedSecondsRemaining,
        String copiedAt,
        Long lagSeconds,
        Long lagBytes,
        String lastInSyncAt,
        String promotedAt,
        Long writePauseMillis) {

    private static final long MIB = 1 << 20;

    static SourceSummary of(SourceStatus status) {
        return new SourceSummary(
                status.getExternalRedis(),
                status.getPhase(),
                status.getBytesCopied(),
                status.getEstimatedSecondsRemaining(),
                status.getCopiedAt(),
                status.getLagSeconds(),
                status.getLagBytes(),
                status.getLastInSyncAt(),
                status.getPromotedAt(),
                status.getWritePauseMillis());
    }

    /** Returns whether the RedisCluster is read-only by design, and nothing keeps it from following. */
    @JsonIgnore
    boolean isOnCourse() {
        return phase == SourcePhase.Checked || phase == SourcePhase.Copying || phase == SourcePhase.Following;
    }

    /** Returns the values that matter in the current phase. */
    List<String> details() {
        List<String> details = new ArrayList<>();
        if (promotedAt != null) {
            details.add("at " + promotedAt);
            if (writePauseMillis != null) {
                details.add("writes paused for " + writePauseMillis + " ms");
            }
            return details;
        }
        if (bytesCopied != null) {
            details.add((bytesCopied < MIB ? bytesCopied + " bytes" : bytesCopied / MIB + " MiB") + " copied");
        }
        if (estimatedSecondsRemaining != null) {
            details.add("about " + estimatedSecondsRemaining + " s remaining");
        }
        if (lagSeconds != null) {
            details.add("lag " + lagSeconds + " s");
        }
        if (phase == SourcePhase.Interrupted && lastInSyncAt != null) {
            details.add("last in sync at " + lastInSyncAt);
        }
        return details;
    }
}
