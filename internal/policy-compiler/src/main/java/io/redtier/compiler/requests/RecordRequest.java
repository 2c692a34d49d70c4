package io.redtier.compiler.requests;

import io.redtier.runtime.document.values.Durations;
import io.redtier.runtime.recording.format.RecordingRequest;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * A request to record the traffic of a policy, from the annotation {@code redtier.io/record}. Immutable.
 *
 * @param value the annotation as it was written, which identifies the recording
 */
public record RecordRequest(String value, Duration duration) implements Request {
    public static final String ANNOTATION = "redtier.io/record";
    public static final Duration MIN_DURATION = Duration.ofSeconds(10);

    /** Returns a new request. */
    public static RecordRequest of(Duration duration, Instant now) {
        return new RecordRequest(Durations.format(duration) + "/" + now.toEpochMilli(), duration);
    }

    @Override
    public String format() {
        return value;
    }

    /** Returns the request in an annotation's value; empty if the value is malformed or out of range. */
    public static Optional<RecordRequest> parse(String value) {
        try {
            return Optional.of(Durations.parse(value.split("/", 2)[0]))
                    .filter(duration -> duration.compareTo(MIN_DURATION) >= 0
                            && duration.compareTo(RecordingRequest.MAX_DURATION) <= 0)
                    .map(duration -> new RecordRequest(value, duration));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }
}
