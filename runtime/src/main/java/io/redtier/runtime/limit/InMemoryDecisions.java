package io.redtier.runtime.limit;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.redtier.runtime.Decision;
import io.redtier.runtime.Time;
import io.redtier.runtime.async.AsyncOperations;
import io.redtier.runtime.policy.PolicyStore;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/**
 * Decides requests without a round trip where earlier replies of Redis allow that: with {@link KnownRejections} and
 * {@link Reservations}. Never waits for Redis, except when it is closed. Thread-safe.
 */
public final class InMemoryDecisions implements AutoCloseable {
    private final boolean enabled;
    private final Time time;
    private final KnownRejections rejections;
    private final Reservations reservations;
    private final Function<String, Counter> register;
    private final Map<String, Counter> counters = new ConcurrentHashMap<>();

    /** @param enabled false leaves every decision to Redis */
    public InMemoryDecisions(
            boolean enabled, PolicyStore policies, AsyncOperations operations, MeterRegistry meters, Time time) {
        this.enabled = enabled;
        this.time = time;
        this.rejections = new KnownRejections(time.nanoTime());
        this.reservations = new Reservations(policies, operations, time);
        this.register = result -> meters.counter("redtier.limit.in.memory", "result", result);
    }

    long now() {
        return time.nanoTime();
    }

    /** Returns false if no request at all can be decided in memory now. */
    boolean isActive(long now) {
        return reservations.isActive(now) || rejections.isActive(now);
    }

    /**
     * Returns the decision about a request, or null if Redis has to decide.
     *
     * @param mayAllow false returns only rejections, and spends no tokens
     */
    Decision decide(List<LimitCall> calls, boolean mayAllow, long now) {
        if (calls.isEmpty()) {
            return null;
        }
        Decision decision = mayAllow ? reservations.allow(calls, now) : null;
        if (decision == null) {
            decision = rejections.repeat(calls, now);
        }
        if (decision == null || (decision.allowed() && !mayAllow)) {
            return null;
        }
        counters.computeIfAbsent(decision.allowed() ? "allowed" : "rejected", register)
                .increment();
        return decision;
    }

    /**
     * Learns from a decision that was not made in memory, and returns that decision.
     *
     * @param asked a time before the call to Redis was sent
     */
    Decision observe(List<LimitCall> calls, Decision decision, long asked) {
        if (enabled && !decision.degraded() && !calls.isEmpty()) {
            long now = now();
            rejections.observe(calls, decision, asked, now);
            if (decision.allowed()) {
                reservations.observe(calls, decision, now);
            }
        }
        return decision;
    }

    /** Lets Redis decide the next request of each subject that has been refunded a request. */
    void refunded(List<Decision.Limit> limits) {
        rejections.forget(limits);
    }

    @Override
    public void close() {
        reservations.close();
    }
}
