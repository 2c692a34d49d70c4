package io.redtier.runtime.limit;

import io.redtier.runtime.RedisUnavailableException;
import io.redtier.runtime.Time;
import io.redtier.runtime.policy.PolicyStore;
import io.redtier.runtime.redis.RedisConnection;
import io.redtier.runtime.redis.ScheduledCalls;
import io.redtier.runtime.redis.script.ScriptCall;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Repeats the refunds that Redis has not confirmed. Thread-safe. */
final class OverdueRefunds {

    private static final Logger LOG = LoggerFactory.getLogger(OverdueRefunds.class);

    private static final int BYTES_PER_REFUND = 500;
    private static final long MAX_REFUNDS =
            Math.min(100_000, Runtime.getRuntime().maxMemory() / 32 / BYTES_PER_REFUND);
    private static final int MAX_PER_CHECK = 16;
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(200);
    /** The longest TTL of a record in {@code limits_refundable.lua}. */
    private static final long RETRY_FOR_NANOS = TimeUnit.HOURS.toNanos(1);

    private final PolicyStore policies;
    private final ScheduledCalls calls;
    private final Time time;

    /** The request IDs of each counter, oldest first. Guarded by this. */
    private final Map<String, Set<Long>> byCounter = new HashMap<>();

    private int size;
    private boolean warned;

    OverdueRefunds(PolicyStore policies, ScheduledCalls calls, Time time) {
        this.policies = policies;
        this.calls = calls;
        this.time = time;
    }

    /** Returns the IDs that a check refunds first, so that they cannot cause its rejection. */
    synchronized List<Long> carriedBy(LimitCall check) {
        Set<Long> ids = size == 0 ? null : byCounter.get(counter(check));
        return ids == null ? List.of() : ids.stream().limit(MAX_PER_CHECK).toList();
    }

    /** Refunds a request in the background. */
    void add(LimitCall check) {
        if (register(check)) {
            schedule(new LimitCall(check.limit(), check.subject(), check.cost(), check.place()), time.nanoTime());
        }
    }

    private synchronized boolean register(LimitCall check) {
        if (size >= MAX_REFUNDS) {
            if (!warned) {
                LOG.warn(
                        "{} refunds of rate limits are waiting for Redis, so further requests may stay counted;"
                                + " reset the usage of clients that are rejected after the outage",
                        size);
            }
            warned = true;
            return false;
        }
        size++;
        byCounter.computeIfAbsent(counter(check), key -> new LinkedHashSet<>()).add(check.place());
        return true;
    }

    private synchronized void remove(LimitCall check) {
        size--;
        warned &= size > 0;
        byCounter.computeIfPresent(
                counter(check), (key, ids) -> ids.remove(check.place()) && ids.isEmpty() ? null : ids);
    }

    private void schedule(LimitCall check, long since) {
        RedisConnection redis = redisOf(check);
        if (redis == null) {
            remove(check);
            return;
        }
        calls.add(redis, 0, new ScheduledCalls.Task() {
            @Override
            protected ScriptCall call() {
                return RefundableCalls.repeatedRefund(check);
            }

            @Override
            protected long onReply(Object reply) {
                if (!(reply instanceof RedisUnavailableException) || time.nanoTime() - since >= RETRY_FOR_NANOS) {
                    remove(check);
                } else if (redis.equals(redisOf(check))) {
                    return PAUSE_NANOS;
                } else {
                    // A new policy document has replaced the connection.
                    schedule(check, since);
                }
                return -1;
            }
        });
    }

    private RedisConnection redisOf(LimitCall check) {
        return policies.current().redis(check.policy().cluster());
    }

    private static String counter(LimitCall check) {
        return check.limit().key(check.subject());
    }
}
