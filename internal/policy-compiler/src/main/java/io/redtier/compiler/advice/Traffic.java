package io.redtier.compiler.advice;

import io.redtier.runtime.document.GatewayEntry;
import io.redtier.runtime.recording.format.CacheSample;
import io.redtier.runtime.recording.format.LimitSample;
import io.redtier.runtime.recording.format.Upload;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.SortedSet;

/**
 * What the instances have recorded on one Redis.
 *
 * @param missing the names of the instances whose events are missing
 */
public record Traffic(
        Instant start, Duration duration, List<Upload> uploads, SortedSet<String> missing, Evictions evictions) {

    /** Whether Redis has evicted keys during the recording. */
    public enum Evictions {
        NONE,
        SOME,
        UNKNOWN
    }

    /** Returns whether all events of the sample are present. */
    boolean isComplete() {
        return missing.isEmpty() && !hasDropped() && !mayLackInstances();
    }

    /** Returns whether instances may be missing that Redis no longer knows of. */
    public boolean mayLackInstances() {
        return uploads.isEmpty() || evictions == Evictions.SOME;
    }

    boolean hasDropped() {
        return uploads.stream().anyMatch(upload -> upload.dropped() > 0);
    }

    long micros() {
        return duration.toMillis() * 1_000;
    }

    List<CacheSample> cache(String name) {
        return uploads.stream()
                .flatMap(upload -> upload.caches().stream())
                .filter(sample -> sample.name().equals(name))
                .toList();
    }

    List<LimitSample> limit(String name) {
        return uploads.stream()
                .flatMap(upload -> upload.limits().stream())
                .filter(sample -> GatewayEntry.plainLimit(sample.name()).equals(name))
                .toList();
    }
}
