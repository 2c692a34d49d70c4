package io.redtier.runtime;

import java.util.Optional;

/** A request for which {@link RateLimiter#startCheck} has done everything that needs no waiting. */
public interface StartedCheck {
    /** Returns the request. */
    RequestAttributes request();

    /** Returns the decision, or empty if nothing was counted yet and {@link RateLimiter#finishChecks} has to decide. */
    default Optional<Decision> decision() {
        return Optional.empty();
    }
}
