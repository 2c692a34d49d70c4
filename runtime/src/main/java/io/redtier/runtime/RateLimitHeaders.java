package io.redtier.runtime;

import io.redtier.runtime.document.GatewayEntry;
import io.redtier.runtime.document.LimitEntry;
import io.redtier.runtime.document.QuotaCalendar;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Response headers with the quota of a client: {@code RateLimit-Policy} and {@code RateLimit} of
 * draft-ietf-httpapi-ratelimit-headers-11, the older {@code X-RateLimit-*}, and {@code Retry-After}. Pure functions.
 */
public final class RateLimitHeaders {
    /** For the characters of one limit, and mostly of two: such a header is written for each answer. */
    private static final int ROOM = 128;

    /** The delay between two attempts to download the keys of an issuer. */
    static final int KEYS_RETRY_SECONDS = 5;

    private RateLimitHeaders() {}

    /**
     * The headers for a decision, by name. Limits in shadow mode are left out, and so is the quota if Redis could not
     * say what is left.
     */
    public static Map<String, String> of(Decision decision) {
        return of(decision, false);
    }

    /**
     * As {@link #of(Decision)}, for clients of either draft: {@code RateLimit} has the parameters {@code a} and {@code
     * w} of draft 12 beside {@code r} and {@code t} of draft 11. Both allow others.
     */
    public static Map<String, String> ofBothDrafts(Decision decision) {
        return of(decision, true);
    }

    private static Map<String, String> of(Decision decision, boolean bothDrafts) {
        Map<String, String> headers = new LinkedHashMap<>();
        if (!decision.degraded()) {
            StringBuilder policies = new StringBuilder(ROOM);
            StringBuilder states = new StringBuilder(ROOM);
            for (Decision.Limit limit : decision.limits()) {
                if (!limit.isShadow()
                        && !limit.policy().rate().allowsNothing()
                        && limit.policy().response().headers() == LimitEntry.Response.Headers.Draft) {
                    policy(policies, limit);
                    state(states, limit, bothDrafts);
                }
            }
            if (policies.length() > 0) {
                headers.put("RateLimit-Policy", policies.toString());
                headers.put("RateLimit", states.toString());
            }
        }
        Optional<Decision.Limit> binding = decision.binding();
        binding.filter(limit -> limit.policy().response().headers() == LimitEntry.Response.Headers.Legacy)
                .filter(limit -> !decision.degraded() && !limit.policy().rate().allowsNothing())
                .ifPresent(limit -> {
                    headers.put("X-RateLimit-Limit", Long.toString(capacity(limit)));
                    headers.put("X-RateLimit-Remaining", Long.toString(limit.remaining()));
                    if (!isConcurrency(limit)) {
                        headers.put("X-RateLimit-Reset", Long.toString(seconds(limit.resetAfter())));
                    }
                });
        if (lacksIssuerKeys(decision)) {
            headers.put("Retry-After", Integer.toString(KEYS_RETRY_SECONDS));
        } else if (!decision.allowed() && !isForGood(decision)) {
            Duration retryAfter = binding.map(Decision.Limit::retryAfter).orElse(Duration.ZERO);
            headers.put("Retry-After", Long.toString(Math.max(1, seconds(retryAfter))));
        }
        if (needsToken(decision)) {
            headers.put("WWW-Authenticate", "Bearer");
        }
        return headers;
    }

    /** Returns whether the request is rejected because it lacks a valid token. */
    static boolean needsToken(Decision decision) {
        return !decision.allowed()
                && decision.binding()
                        .filter(limit -> limit.policy().demandsToken())
                        .isPresent();
    }

    /** Returns whether the request is rejected because this instance cannot verify its token yet. */
    static boolean lacksIssuerKeys(Decision decision) {
        return !decision.allowed()
                && decision.binding()
                        .filter(limit -> limit.policy().lacksIssuerKeys())
                        .isPresent();
    }

    /** Whether the request would be rejected at any time, so that there is nothing to wait for. */
    static boolean isForGood(Decision decision) {
        return decision.binding()
                .filter(limit -> limit.policy().rate().allowsNothing())
                .isPresent();
    }

    private static void policy(StringBuilder list, Decision.Limit limit) {
        item(list, limit).append(";q=").append(capacity(limit));
        if (isConcurrency(limit)) {
            list.append(";qu=\"concurrent-requests\"");
        } else {
            list.append(";w=").append(Math.max(1, seconds(window(limit))));
        }
    }

    /** The length of a day or month varies. The place of a calendar quota is the end of its current period. */
    private static Duration window(Decision.Limit limit) {
        QuotaCalendar calendar = limit.policy().calendar();
        return calendar == null
                ? limit.policy().rate().window()
                : Duration.ofMillis(calendar.start(limit.place() - 1, 1) - calendar.start(limit.place() - 1, 0));
    }

    /** Permits come back when requests end, so a concurrency limit has no window and no reset time. */
    private static boolean isConcurrency(Decision.Limit limit) {
        return limit.policy().algorithm() == LimitEntry.Algorithm.Concurrency;
    }

    private static void state(StringBuilder list, Decision.Limit limit, boolean bothDrafts) {
        long remaining = limit.remaining();
        if (isConcurrency(limit)) {
            item(list, limit).append(";r=").append(remaining).append(bothDrafts ? ";a=" + remaining : "");
            return;
        }
        long window = seconds(limit.resetAfter());
        item(list, limit).append(";r=").append(remaining).append(";t=").append(window);
        if (bothDrafts) {
            list.append(";a=").append(remaining).append(";w=").append(window);
        }
    }

    private static StringBuilder item(StringBuilder list, Decision.Limit limit) {
        return list.append(list.length() == 0 ? "" : ", ")
                .append('"')
                .append(GatewayEntry.plainLimit(limit.name()))
                .append('"');
    }

    /** The quota that {@code remaining} counts down from. */
    private static long capacity(Decision.Limit limit) {
        return limit.policy().rate().capacity();
    }

    /** Rounded up: a client that waits this long is not early. */
    private static long seconds(Duration duration) {
        return duration.getSeconds() + (duration.getNano() > 0 ? 1 : 0);
    }
}
