package io.redtier.sidecar.delivery;

import io.vertx.core.MultiMap;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.util.Optional;
import java.util.regex.Pattern;

/** Reads what a response says about the retry of its job. Pure. */
final class RetryHeaders {
    private static final Pattern SECONDS = Pattern.compile("[0-9]{1,18}");

    private RetryHeaders() {}

    /** Returns whether the response has {@code Redtier-Retry: false}. */
    static boolean forbidRetry(MultiMap headers) {
        return headers.contains("Redtier-Retry", "false", true);
    }

    /** Returns the delay of a valid {@code Retry-After} with status 429 or 503. A date in the past gives a negative delay. */
    static Optional<Duration> delay(int status, MultiMap headers, Instant now) {
        String value = headers.get("Retry-After");
        if (value == null || (status != 429 && status != 503)) {
            return Optional.empty();
        }
        if (SECONDS.matcher(value).matches()) {
            return Optional.of(Duration.ofSeconds(Long.parseLong(value)));
        }
        try {
            return Optional.of(Duration.between(now, DateTimeFormatter.RFC_1123_DATE_TIME.parse(value, Instant::from)));
        } catch (DateTimeException e) {
            return Optional.empty();
        }
    }
}
