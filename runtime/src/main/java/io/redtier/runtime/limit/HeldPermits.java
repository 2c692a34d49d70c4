package io.redtier.runtime.limit;

import io.redtier.runtime.Decision;
import io.redtier.runtime.RedisUnavailableException;
import io.redtier.runtime.Time;
import io.redtier.runtime.async.AsyncOperations;
import io.redtier.runtime.policy.PolicyStore;
import io.redtier.runtime.redis.PipelinedCalls;
import io.redtier.runtime.redis.RedisConnection;
import io.redtier.runtime.redis.RedisConnection.Repeat;
import io.redtier.runtime.redis.Script;
import io.redtier.runtime.redis.ScriptCall;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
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
    private static final long ROUND_MILLIS = 500;
    private static final int RENEWALS_PER_TRIP = 500;
    private static final int MAX_RELEASES_PER_CALL = 16;
    /** IDs are passed to Lua as doubles. */
    private static final long MAX_ID = 1L << 53;

    private final PolicyStore policies;
    private final AsyncOperations operations;
    private final Time time;
    private final ScheduledExecutorService renewals;

    // Guarded by this.
    private final Map<Long, Held> held = new HashMap<>();
    private final Map<String, Integer> heldByKey = new HashMap<>();
    /** Newest first: a call carries only the first few. */
    private final Map<String, Deque<Long>> releasingByKey = new HashMap<>();

    private final Set<String> renewingClusters = new HashSet<>();
    private boolean scheduled;

    private static final class Held {
        final long id;
        final String cluster;
        final String key;
        final long leaseMillis;
        volatile long renewedNanos;

        Held(LimitCall call, long now) {
            id = call.place();
            cluster = call.policy().cluster();
            key = call.limit().key(call.subject());
            leaseMillis = call.policy().rate().window().toMillis();
            renewedNanos = now;
        }

        ScriptCall renewal() {
            return call(leaseMillis);
        }

        ScriptCall release() {
            return call(0);
        }

        private ScriptCall call(long lease) {
            return new ScriptCall(PERMITS, List.of(key), List.of(text(id), text(lease)), null);
        }

        private static byte[] text(long number) {
            return Long.toString(number).getBytes(StandardCharsets.US_ASCII);
        }
    }

    /** @param renewals is shut down when this object is closed */
    HeldPermits(PolicyStore policies, AsyncOperations operations, Time time, ScheduledExecutorService renewals) {
        this.policies = policies;
        this.operations = operations;
        this.time = time;
        this.renewals = renewals;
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
        Held permit = new Held(call, time.nanoTime());
        held.put(permit.id, permit);
        heldByKey.merge(permit.key, 1, Integer::sum);
        scheduleRound();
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

    private synchronized void scheduleRound() {
        if (!scheduled && !held.isEmpty() && !renewals.isShutdown()) {
            scheduled = true;
            Future<?> unused = renewals.schedule(this::startRound, ROUND_MILLIS, TimeUnit.MILLISECONDS);
        }
    }

    /** Each Redis gets a separate task, so that one that hangs does not delay the others. */
    private synchronized void startRound() {
        scheduled = false;
        scheduleRound();
        long now = time.nanoTime();
        byCluster(held.values().stream()
                        .filter(permit ->
                                TimeUnit.NANOSECONDS.toMillis(now - permit.renewedNanos) >= permit.leaseMillis / 3)
                        .toList())
                .forEach((cluster, due) -> {
                    if (!renewals.isShutdown() && renewingClusters.add(cluster)) {
                        renewals.execute(() -> renew(cluster, due));
                    }
                });
    }

    private void renew(String cluster, List<Held> due) {
        try {
            for (int from = 0; from < due.size(); from += RENEWALS_PER_TRIP) {
                List<Held> some = due.subList(from, Math.min(due.size(), from + RENEWALS_PER_TRIP));
                long now = time.nanoTime();
                List<Object> replies =
                        send(cluster, some.stream().map(Held::renewal).toList());
                for (int i = 0; i < replies.size(); i++) {
                    if (!(replies.get(i) instanceof RedisUnavailableException)) {
                        some.get(i).renewedNanos = now;
                    }
                }
                // A renewal that reached Redis after the release has added the permit again.
                send(cluster, noLongerHeld(some).stream().map(Held::release).toList());
            }
        } catch (RuntimeException e) {
            LOG.warn("could not renew the permits of concurrency limits on {}; trying again", cluster, e);
        } finally {
            synchronized (this) {
                renewingClusters.remove(cluster);
            }
        }
    }

    private synchronized List<Held> noLongerHeld(List<Held> permits) {
        return permits.stream().filter(permit -> !held.containsKey(permit.id)).toList();
    }

    private List<Object> send(String cluster, List<ScriptCall> calls) {
        RedisConnection redis = policies.current().redis(cluster);
        return redis == null || calls.isEmpty() ? List.of() : PipelinedCalls.eval(redis, calls, () -> {});
    }

    private static Map<String, List<Held>> byCluster(Collection<Held> permits) {
        return permits.stream().collect(Collectors.groupingBy(permit -> permit.cluster));
    }

    @Override
    public void close() {
        Map<String, List<Held>> remaining;
        synchronized (this) {
            renewals.shutdownNow();
            remaining = byCluster(held.values());
            held.clear();
            heldByKey.clear();
        }
        remaining.forEach((cluster, permits) ->
                send(cluster, permits.stream().map(Held::release).toList()));
    }
}
