package io.redtier.compiler.advice;

import io.redtier.runtime.document.Durations;
import io.redtier.runtime.recording.format.RecordingRequest;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** Reads and writes the value of the annotation {@code redtier.io/record}. Pure. */
public final class RecordAnnotation {
    public static final Duration MIN_DURATION = Duration.ofSeconds(10);

    private RecordAnnotation() {}

    public static String write(Duration duration, Instant now) {
        return Durations.format(duration) + "/" + now.toEpochMilli();
    }

    /** Returns the duration of the recording; empty if the value is malformed or out of range. */
    public static Optional<Duration> duration(String value) {
        try {
            return Optional.of(Durations.parse(value.split("/", 2)[0]))
                    .filter(duration -> duration.compareTo(MIN_DURATION) >= 0
                            && duration.compareTo(RecordingRequest.MAX_DURATION) <= 0);
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }
}
