package io.redtier.runtime.document;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.Duration;
import java.util.List;

/**
 * Serves the last good value of a cache while its origin fails.
 *
 * @param freshFor   how long a value is served without a reload; shorter than the cache's ttl
 * @param retryAfter how long an instance does not reload a stale value after a failed load
 * @param answers    the class names of exceptions that reach the caller and remove the stored value
 */
public record StaleIfError(
        Duration freshFor,
        Duration retryAfter,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> answers) {
    public StaleIfError {
        answers = List.copyOf(answers);
    }
}
