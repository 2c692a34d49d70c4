package io.redtier.kubectl.gateway;

import io.redtier.runtime.document.LimitEntry;
import java.util.Collection;
import java.util.Optional;

/**
 * What the gateway does with requests while the rate limit service is unavailable.
 *
 * @param allows whether requests pass without being counted
 * @param reason why, as a clause that can follow "because"
 */
public record FailureMode(boolean allows, String reason) {

    /** Returns the mode that a user asked for. */
    public static FailureMode requested(boolean allows) {
        return new FailureMode(allows, "of --on-failure " + (allows ? "allow" : "deny"));
    }

    /** Returns the mode that corresponds to what these limits do without Redis. */
    static FailureMode of(Collection<LimitEntry> limits) {
        return limits.stream()
                .flatMap(limit -> reasonToDeny(limit).stream())
                .findFirst()
                .map(reason -> new FailureMode(false, reason))
                .orElseGet(() -> new FailureMode(true, "no enforced limit has onRedisFailure: Deny"));
    }

    private static Optional<String> reasonToDeny(LimitEntry limit) {
        if (limit.mode() == LimitEntry.Mode.Shadow) {
            return Optional.empty();
        }
        if (limit.onRedisFailure() == LimitEntry.OnRedisFailure.Deny) {
            return Optional.of("policy " + limit.policy() + " has onRedisFailure: Deny");
        }
        // A limit of 0 is access control, and also applies without Redis.
        return limit.rate().allowsNothing()
                ? Optional.of("policy " + limit.policy() + " has a limit of 0")
                : Optional.empty();
    }
}
