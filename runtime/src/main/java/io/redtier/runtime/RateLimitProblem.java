package io.redtier.runtime;

import io.redtier.runtime.document.GatewayEntry;
import io.redtier.runtime.document.LimitEntry;

/**
 * The problem document (RFC 9457) for a client over a limit, to be sent as {@code application/problem+json} with {@link
 * RateLimitHeaders}. Immutable.
 *
 * @param name              the kind of problem, the end of its {@code type}: {@code rate-limited}, or {@code
 *                          limit-unknown} if Redis could not count and the limit is to refuse then; {@code not-allowed}
 *                          where the limit lets nothing pass; {@code token-required} without a valid token; {@code
 *                          issuer-keys-unavailable} while the token cannot be verified
 * @param title             the same for every problem of this name
 * @param status            HTTP status
 * @param detail            what is allowed, and when to try again
 * @param limit             the name of the limit that decided; empty if it could not be counted
 * @param retryAfterSeconds 1 or more; 0 if it would never pass
 */
public record RateLimitProblem(
        String name, String title, int status, String detail, String limit, long retryAfterSeconds) {

    /** The problem for a decision that does not allow its request. */
    public static RateLimitProblem of(Decision decision) {
        if (RateLimitHeaders.lacksIssuerKeys(decision)) {
            return new RateLimitProblem(
                    "issuer-keys-unavailable",
                    "Tokens cannot be verified",
                    decision.status(),
                    "the keys of the token's issuer have not been loaded; try again in "
                            + RateLimitHeaders.KEYS_RETRY_SECONDS + " s",
                    GatewayEntry.plainLimit(decision.binding().orElseThrow().name()),
                    RateLimitHeaders.KEYS_RETRY_SECONDS);
        }
        if (RateLimitHeaders.isForGood(decision)) {
            String limit =
                    GatewayEntry.plainLimit(decision.binding().orElseThrow().name());
            if (RateLimitHeaders.needsToken(decision)) {
                return new RateLimitProblem(
                        "token-required",
                        "Valid token required",
                        decision.status(),
                        "limit '" + limit + "' requires a valid token with the claims that it counts by",
                        limit,
                        0);
            }
            return new RateLimitProblem(
                    "not-allowed",
                    "Not allowed",
                    decision.status(),
                    "limit '" + limit + "' lets no such request pass",
                    limit,
                    0);
        }
        long wait = Long.parseLong(RateLimitHeaders.of(decision).getOrDefault("Retry-After", "1"));
        String next = "; try again in " + wait + " s";
        return decision.binding()
                .filter(limit -> !decision.degraded())
                .map(limit -> new RateLimitProblem(
                        "rate-limited",
                        "Too many requests",
                        decision.status(),
                        "limit '" + GatewayEntry.plainLimit(limit.name()) + "' allows " + quota(limit.policy()) + next,
                        GatewayEntry.plainLimit(limit.name()),
                        wait))
                .orElseGet(() -> new RateLimitProblem(
                        "limit-unknown",
                        "Requests cannot be counted",
                        decision.status(),
                        "requests are rejected while the rate limiter cannot count them" + next,
                        "",
                        wait));
    }

    private static String quota(LimitEntry limit) {
        LimitEntry.Rate rate = limit.rate();
        return rate.limit()
                + (limit.responseCost() == null ? " requests " : " units of cost ")
                + limit.periodText()
                + (rate.burst() == null ? "" : ", with bursts of " + rate.burst())
                + (rate.queueSize() == null ? "" : ", with a queue of " + rate.queueSize());
    }
}
