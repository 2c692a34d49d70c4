package io.redtier.runtime.cache;

import io.redtier.runtime.RedisUnavailableException;
import io.redtier.runtime.async.AsyncOperations;
import io.redtier.runtime.cache.format.LabeledCodec;
import io.redtier.runtime.invalidation.PendingSet;
import io.redtier.runtime.invalidation.Renewal;
import io.redtier.runtime.invalidation.Target;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One put or invalidation. It updates the near cache and the pending invalidations with the outcome of its call to Redis.
 * The caller of a put registers it in {@link PendingSet#puts}.
 *
 * @param renewal null unless the target is a version
 */
public record Change(CacheSnapshot<?> snapshot, Kind kind, List<Target> targets, Renewal renewal) {
    private static final Logger LOG = LoggerFactory.getLogger(Change.class);
    private static final long MAX_WAIT_SECONDS = 15;

    public enum Kind {
        INVALIDATION,
        /** The cache may hold the only copy of the previous value, so a failure deletes nothing. */
        PUT,
        /** The origin has changed, so a failure leaves an outdated value. */
        PUT_AFTER_WRITE
    }

    public static Change invalidation(CacheSnapshot<?> snapshot, String key) {
        return of(snapshot, Kind.INVALIDATION, List.of(key));
    }

    /** A framework puts what a method has written to the origin. */
    public static Change put(CacheSnapshot<?> snapshot, String key) {
        return of(snapshot, snapshot.codec() instanceof LabeledCodec ? Kind.PUT_AFTER_WRITE : Kind.PUT, List.of(key));
    }

    public static Change purge(CacheSnapshot<?> snapshot) {
        return new Change(snapshot, Kind.INVALIDATION, List.of(Target.ALL), null);
    }

    public static Change of(CacheSnapshot<?> snapshot, Kind kind, List<String> keys) {
        return new Change(snapshot, kind, Target.keys(keys), null);
    }

    /**
     * Makes the call, and returns whether Redis was available.
     *
     * @throws RedisUnavailableException only with {@code onRedisFailure: Fail}
     */
    public boolean run(Runnable call) {
        PendingSet.Attempt attempt = begin();
        return end(attempt, () -> {
            if (kind == Kind.INVALIDATION) {
                awaitEarlierPuts();
            } else {
                attempt.ready().join();
            }
            boolean twice = deletesTwice();
            call.run();
            if (twice) {
                call.run();
            }
        });
    }

    /** As {@link #run}, but returns false with {@code onRedisFailure: Fail} too. */
    public boolean tryRun(Runnable call) {
        try {
            return run(call);
        } catch (RedisUnavailableException e) {
            warn(e, false);
            return false;
        }
    }

    /** As {@link #run}, without blocking. */
    public <R> CompletableFuture<Boolean> runAsync(Supplier<CompletableFuture<R>> call) {
        PendingSet.Attempt attempt = begin();
        // A copy, because a cancellation would otherwise skip the end.
        return ready(attempt)
                .thenCompose(ready -> deletesTwice() ? call.get().thenCompose(first -> call.get()) : call.get())
                .handle((reply, failure) -> end(attempt, () -> rethrow(failure)))
                .copy();
    }

    /** An asynchronous put never ends if all callback threads wait here, or if the library is closed. */
    public void awaitEarlierPuts() {
        CompletableFuture<Void> ready = snapshot.pending().puts().ended(targets);
        if (!ready.isDone()
                && !ready.thenApply(ended -> true)
                        .completeOnTimeout(false, MAX_WAIT_SECONDS, TimeUnit.SECONDS)
                        .join()) {
            throw new RedisUnavailableException(
                    snapshot.policy().cluster(), "timed out waiting for an earlier put", null);
        }
    }

    /** An invalidation waits for earlier puts, and a put waits for a repeated invalidation. */
    private CompletableFuture<Void> ready(PendingSet.Attempt attempt) {
        return kind == Kind.INVALIDATION ? snapshot.pending().puts().ended(targets) : attempt.ready();
    }

    /** A stalled Redis may run a put that has timed out after the first deletion, as in {@link InvalidationSender}. */
    private boolean deletesTwice() {
        return kind == Kind.INVALIDATION
                && snapshot.pending().puts().mayRunLate()
                && targets.stream().allMatch(Target.Key.class::isInstance);
    }

    private static void rethrow(Throwable failure) {
        if (failure != null) {
            throw AsyncOperations.cause(failure) instanceof RuntimeException e ? e : new CompletionException(failure);
        }
    }

    private PendingSet.Attempt begin() {
        PendingSet pending = snapshot.pending();
        return kind == Kind.INVALIDATION ? pending.beginInvalidation(targets) : pending.beginPut(targets);
    }

    private boolean end(PendingSet.Attempt attempt, Runnable call) {
        boolean done = false;
        try {
            call.run();
            done = true;
        } catch (RedisUnavailableException e) {
            if (kind != Kind.INVALIDATION) {
                snapshot.pending().puts().noteFailure();
            }
            snapshot.failIfConfigured(e);
            if (kind != Kind.PUT) {
                snapshot.pending().add(snapshot.policy(), targets, renewal);
            }
            warn(e, kind != Kind.PUT);
        } finally {
            // After the call, since until then the old value can be read once more.
            targets.forEach(this::invalidateNear);
            attempt.end(done);
        }
        return done;
    }

    private void invalidateNear(Target target) {
        if (target instanceof Target.Key key) {
            snapshot.invalidateNear(key.key());
        } else if (target instanceof Target.Version version) {
            snapshot.invalidateNear(version.key());
        }
    }

    private void warn(RedisUnavailableException cause, boolean repeated) {
        if (!snapshot.pending().isWarningDue(repeated)) {
            return;
        }
        LOG.warn(
                "cache \"{}\" could not {} values, so previous values may be served until {} (logged once a minute): {}",
                snapshot.name(),
                kind == Kind.INVALIDATION ? "invalidate" : "store",
                repeated ? "this instance has repeated the invalidation" : "their TTL expires",
                cause.getMessage());
    }
}
