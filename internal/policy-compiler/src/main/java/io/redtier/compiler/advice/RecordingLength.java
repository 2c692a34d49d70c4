package io.redtier.compiler.advice;

import com.fasterxml.jackson.databind.JsonNode;
import io.redtier.runtime.document.values.Durations;
import io.redtier.runtime.recording.format.RecordingRequest;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Tells before a recording which caches and limits it is too short for. Pure. */
public final class RecordingLength {

    private RecordingLength() {}

    /**
     * Returns a warning with the needed duration for each such cache or limit.
     *
     * @param spec of a CachePolicy or a RateLimitPolicy
     */
    public static List<String> warnings(JsonNode spec, Duration recording) {
        return Stream.concat(
                        spec.path("caches").properties().stream()
                                .map(cache -> warning(
                                        "the cache " + cache.getKey() + ", whose TTL",
                                        cache.getValue().path("ttl"),
                                        TtlAdvisor.MIN_TTLS_PER_RECORDING,
                                        recording)),
                        spec.path("limits").properties().stream()
                                .map(limit -> warning(
                                        "the limit " + limit.getKey() + ", whose window",
                                        limit.getValue().at("/rate/window"),
                                        RateAdvisor.MIN_WINDOWS_PER_RECORDING,
                                        recording)))
                .flatMap(Optional::stream)
                .toList();
    }

    private static Optional<String> warning(String subject, JsonNode period, int periods, Duration recording) {
        Duration needed;
        try {
            needed = Durations.parse(period.asText()).multipliedBy(periods);
        } catch (IllegalArgumentException noPeriod) {
            return Optional.empty();
        }
        if (needed.compareTo(recording) <= 0) {
            return Optional.empty();
        }
        String remedy = needed.compareTo(RecordingRequest.MAX_DURATION) > 0
                ? ", but no recording can exceed " + Durations.format(RecordingRequest.MAX_DURATION)
                : "; stop the recording with --cancel, and use --for " + Durations.format(needed);
        return Optional.of("a recording of " + Durations.format(recording) + " is too short for " + subject + " of "
                + period.asText() + " needs " + Durations.format(needed) + remedy);
    }
}
