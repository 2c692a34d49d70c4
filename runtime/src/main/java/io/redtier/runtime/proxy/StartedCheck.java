package io.redtier.runtime.proxy;

import io.redtier.runtime.Decision;
import io.redtier.runtime.RequestAttributes;
import java.util.Optional;

/** A request for which {@link ProxyRateLimiter#startCheck} has done everything that needs no waiting. */
public interface StartedCheck {
    /** Returns the request. */
    RequestAttributes request();

    /** Returns the decision, or empty if nothing was counted yet and {@link ProxyRateLimiter#finishChecks} has to decide. */
    default Optional<Decision> decision() {
        return Optional.empty();
    }
}
