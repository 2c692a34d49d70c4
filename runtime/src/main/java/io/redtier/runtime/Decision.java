package io.redtier.runtime;

import io.redtier.runtime.document.LimitEntry;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * The decision of the rate limiter about one request.
 *
 * @param allowed  whether the request is allowed
 * @param degraded whether Redis was unavailable for some limit, so that its {@code onRedisFailure} decided
 * @param limits   every limit that the request matched, with its own answer; empty if none matched
 */
public record Decision(boolean allowed, boolean degraded, List<Limit> limits) {
    private static final Comparator<Limit> TIGHTEST = Comparator.comparing(
                    (Limit limit) -> !limit.policy().rate().allowsNothing())
            .thenComparing(limit -> !limit.policy().lacksIssuerKeys())
            .thenComparing(Comparator.comparing(Limit::retryAfter).reversed())
            .thenComparing(Limit::remaining)
            .thenComparing(Comparator.comparing(Limit::resetAfter).reversed());

    public Decision {
        limits = List.copyOf(limits);
    }

    /**
     * One limit's answer.
     *
     * @param name       the limit's name in the document
     * @param policy     its entry in the document, with the rate of the request's plan or override
     * @param subject    who is counted
     * @param cost       what the request costs
     * @param within     whether the request is within this limit
     * @param counted    whether this limit has counted the request, so that it can be refunded
     * @param remaining  cost that may still be spent now
     * @param resetAfter time until the full quota is there again, if nothing more is spent
     * @param retryAfter time until the same request would be within the limit; 0 if it is
     * @param delay      time that the request has to wait for its turn; 0 unless the limit is a LeakyBucket with a
     *                   queue
     * @param place      which window or entry counts the request, as the limit's algorithm numbers them; a refund needs
     *                   it
     */
    public record Limit(
            String name,
            LimitEntry policy,
            String subject,
            long cost,
            boolean within,
            boolean counted,
            long remaining,
            Duration resetAfter,
            Duration retryAfter,
            Duration delay,
            long place) {
        /** Whether the limit only watches. */
        public boolean isShadow() {
            return policy.mode() == LimitEntry.Mode.Shadow;
        }

        /** Returns whether the request was granted a permit of a concurrency limit, which has to be released. */
        public boolean holdsPermit() {
            return counted && policy.algorithm() == LimitEntry.Algorithm.Concurrency;
        }

        /** The same answer after a refund. */
        public Limit withoutCount() {
            return new Limit(
                    name, policy, subject, cost, within, false, remaining, resetAfter, retryAfter, delay, place);
        }
    }

    /**
     * The limit that decided: of those that reject one that lets nothing pass, or the one that takes longest, else the
     * one with the least left. Empty if no enforced limit matched.
     */
    public Optional<Limit> binding() {
        Limit tightest = null;
        for (Limit limit : limits) {
            if (!limit.isShadow()
                    && limit.within() == allowed
                    && (tightest == null || TIGHTEST.compare(limit, tightest) < 0)) {
                tightest = limit;
            }
        }
        return Optional.ofNullable(tightest);
    }

    /** HTTP status to answer a rejected request with; 429 unless the binding limit says otherwise. */
    public int status() {
        return binding().map(limit -> limit.policy().response().status()).orElse(429);
    }

    /**
     * How long an allowed request has to wait before it goes on, because a LeakyBucket with a queue gave it a later
     * turn.
     */
    public Duration delay() {
        Duration longest = Duration.ZERO;
        for (Limit limit : limits) {
            if (allowed && !limit.isShadow() && limit.delay().compareTo(longest) > 0) {
                longest = limit.delay();
            }
        }
        return longest;
    }

    /**
     * Sleeps for {@link #delay()}.
     *
     * @throws InterruptedException if the thread is interrupted; the place in the queue is used up all the same
     */
    public void awaitTurn() throws InterruptedException {
        TimeUnit.NANOSECONDS.sleep(delay().toNanos());
    }
}
