package io.redtier.sidecar.check;

import io.redtier.runtime.Decision;
import io.redtier.sidecar.http.Problem;
import java.util.Map;

/**
 * The answer of the rate limit service about one request, in any protocol.
 *
 * @param problem why the request is rejected; null if it is allowed
 * @param headers for the response to the client
 * @param ticket  the value of {@code Redtier-Counted} for the request to the app
 * @param decision the limiter's decision; null if no limit was checked
 */
public record Verdict(Problem problem, Map<String, String> headers, String ticket, Decision decision) {
    /** Replaces any value that the client has sent. */
    static final String NO_TICKET = "-";

    static final Verdict UNLIMITED = new Verdict(null, Map.of(), NO_TICKET);

    /** Rejects a request whose check does not fit into the {@link CheckBudget}. */
    public static final Verdict OVERLOADED = new Verdict(
            new Problem(
                    "overloaded",
                    "Too many requests",
                    429,
                    "too many requests are waiting for the rate limit service; try again in 1 s"),
            Map.of("Retry-After", "1"),
            NO_TICKET);

    Verdict(Problem problem, Map<String, String> headers, String ticket) {
        this(problem, headers, ticket, null);
    }

    /** Returns the verdict for a request that is rejected before any limit is checked. */
    static Verdict rejected(Problem problem) {
        return new Verdict(problem, Map.of(), NO_TICKET);
    }

    public boolean hasTicket() {
        return !ticket.equals(NO_TICKET);
    }

    public boolean isAllowed() {
        return problem == null;
    }
}
