package io.redtier.runtime.limit;

import io.redtier.runtime.Decision;
import io.redtier.runtime.RedisUnavailableException;
import io.redtier.runtime.Time;
import io.redtier.runtime.async.AsyncOperations;
import io.redtier.runtime.policy.PolicyStore;
import io.redtier.runtime.redis.PipelinedCalls;
import io.redtier.runtime.redis.RedisConnection;
import io.redtier.runtime.redis.RedisConnection.Repeat;
import io.redtier.runtime.redis.ScheduledCalls;
import io.redtier.runtime.redis.script.Script;
import io.redtier.runtime.redis.script.ScriptCall;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The permits of concurrency limits that this process holds. Renews each permit after a third of its lease. A permit
 * that was granted while Redis was unavailable reaches Redis with its first renewal. Thread-safe; closing releases all
 * permits.
 */
final class HeldPermits implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(HeldPermits.class);
    private static final Script PERMITS = Script.load("permits");
    private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(500);
    private static final int MAX_RELEASES_PER_CALL = 16;
    /** IDs are passed to Lua as doubles. */
    private static final long MAX_ID = 1L << 53;

    private final PolicyStore policies;
    private final AsyncOperations operations;
    private final Time time;
    private final ScheduledExecutorService executor;
    private final ScheduledCalls renewals;

    // Guarded by this.
    private final Map<Long, Held> held = new HashMap<>();
    private final Map<String, Integer> heldByKey = new HashMap<>();
    /** Newest first: a call carries only the first few. */
    private final Map<String, Deque<Long>> releasingByKey = new HashMap<>();

    private final class Held extends ScheduledCalls.Task {
        final long id;
        final String cluster;
        final String key;
        final long leaseMillis;
        /** Null while the policy document lacks the cluster. */
        private volatile RedisConnection redis;

        private long nextRenewal;
        private boolean releaseSent;

        Held(LimitCall call) {
            id = call.place();
            cluster = call.policy().cluster();
            key = call.limit().key(call.subject());
            leaseMillis = call.policy().rate().window().toMillis();
        }

        long interval() {
            return TimeUnit.MILLISECONDS.toNanos(leaseMillis / 3);
        }

        void schedule(long after) {
            redis = policies.current().redis(cluster);
            renewals.add(redis, after, this);
        }

        @Override
        protected ScriptCall call() {
            if (!isHeld(id)) {
                releaseSent = true;
                return redis == null ? null : release();
            }
            if (redis == null || !redis.equals(policies.current().redis(cluster))) {
                schedule(redis == null ? RETRY_NANOS : 0);
                return null;
            }
            nextRenewal = time.nanoTime() + interval();
            return withLease(leaseMillis);
        }

        @Override
        protected long onReply(Object reply) {
            if (isHeld(id)) {
                return reply instanceof RedisUnavailableException
                        ? RETRY_NANOS
                        : Math.max(0, nextRenewal - time.nanoTime());
            }
            // A renewal that reached Redis after the release has added the permit again.
            if (renewals.isClosed() && !(reply instanceof RedisUnavailableException)) {
                releaseAll(cluster, List.of(this));
            }
            return releaseSent ? -1 : 0;
        }

        @Override
        protected boolean isAlwaysSent() {
            return true;
        }

        ScriptCall release() {
            return withLease(0);
        }

        private ScriptCall withLease(long lease) {
            return new ScriptCall(PERMITS, List.of(key), List.of(text(id), text(lease)), null);
        }

        private static byte[] text(long number) {
            return Long.toString(number).getBytes(StandardCharsets.US_ASCII);
        }
    }

    /** @param executor is shut down when this object is closed */
    HeldPermits(PolicyStore policies, AsyncOperations operations, Time time, ScheduledExecutorService executor) {
        this.policies = policies;
        this.operations = operations;
        this.time = time;
        this.executor = executor;
        this.renewals = new ScheduledCalls(time, executor);
    }

    ScheduledCalls renewals() {
        return renewals;
    }

    /**
     * Returns a call that takes a new permit. The call also releases the subject's permits whose release is still under
     * way, so that a client is not rejected because of its own previous request.
     */
    synchronized LimitCall acquisition(LimitCall call) {
        Deque<Long> releasing = releasingByKey.get(call.limit().key(call.subject()));
        return new LimitCall(
                call.limit(),
                call.subject(),
                call.cost(),
                ThreadLocalRandom.current().nextLong(1, MAX_ID),
                releasing == null
                        ? List.of()
                        : releasing.stream().limit(MAX_RELEASES_PER_CALL).toList());
    }

    /** Starts to renew the permit that a call was granted. */
    synchronized void hold(LimitCall call) {
        Held permit = new Held(call);
        held.put(permit.id, permit);
        heldByKey.merge(permit.key, 1, Integer::sum);
        permit.schedule(permit.interval());
    }

    /** Returns how many permits this process holds under a Redis key. */
    synchronized int count(String key) {
        return heldByKey.getOrDefault(key, 0);
    }

    /** Releases the permits of these limits, and returns false if Redis was unavailable. */
    boolean release(List<Decision.Limit> limits) {
        boolean all = true;
        for (Held permit : remove(limits)) {
            try {
                RedisConnection redis = policies.current().redis(permit.cluster);
                if (redis != null) {
                    redis.eval(permit.release(), Repeat.SAFE);
                }
            } catch (RedisUnavailableException e) {
                LOG.debug("could not release a permit, so it expires with its lease", e);
                all = false;
            } finally {
                released(permit);
            }
        }
        return all;
    }

    /** Does the same as {@link #release} without blocking. The result never fails. */
    CompletableFuture<Boolean> releaseAsync(List<Decision.Limit> limits) {
        CompletableFuture<Boolean> all = CompletableFuture.completedFuture(true);
        for (Held permit : remove(limits)) {
            RedisConnection redis = policies.current().redis(permit.cluster);
            CompletableFuture<Object> reply = redis == null
                    ? CompletableFuture.completedFuture(null)
                    : operations.run(() -> operations.calls().eval(redis, permit.release(), Repeat.SAFE));
            all = all.thenCombine(
                    reply.handle((value, failure) -> {
                        released(permit);
                        return failure == null;
                    }),
                    Boolean::logicalAnd);
        }
        return all;
    }

    private List<Held> remove(List<Decision.Limit> limits) {
        List<Held> removed = new ArrayList<>();
        for (Decision.Limit limit : limits) {
            Held permit = limit.holdsPermit() ? remove(limit.place()) : null;
            if (permit != null) {
                removed.add(permit);
            }
        }
        return removed;
    }

    private synchronized Held remove(long id) {
        Held permit = held.remove(id);
        if (permit != null) {
            renewals.remove(permit.redis, permit);
            heldByKey.computeIfPresent(permit.key, (key, count) -> count == 1 ? null : count - 1);
            releasingByKey
                    .computeIfAbsent(permit.key, key -> new ArrayDeque<>())
                    .addFirst(id);
        }
        return permit;
    }

    private synchronized void released(Held permit) {
        Deque<Long> ids = releasingByKey.get(permit.key);
        ids.removeLastOccurrence(permit.id);
        if (ids.isEmpty()) {
            releasingByKey.remove(permit.key);
        }
    }

    private synchronized boolean isHeld(long id) {
        return held.containsKey(id);
    }

    private void releaseAll(String cluster, List<Held> permits) {
        RedisConnection redis = policies.current().redis(cluster);
        if (redis != null) {
            PipelinedCalls.eval(redis, permits.stream().map(Held::release).toList(), () -> {});
        }
    }

    @Override
    public void close() {
        Map<String, List<Held>> remaining;
        synchronized (this) {
            executor.shutdownNow();
            remaining = held.values().stream().collect(Collectors.groupingBy(permit -> permit.cluster));
            held.clear();
            heldByKey.clear();
        }
        remaining.forEach(this::releaseAll);
    }
}
