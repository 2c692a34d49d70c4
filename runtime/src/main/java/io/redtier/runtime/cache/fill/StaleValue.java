package io.redtier.runtime.cache.fill;

import io.redtier.runtime.Lookup;
import io.redtier.runtime.RedisUnavailableException;
import io.redtier.runtime.async.AsyncOperations;
import io.redtier.runtime.cache.CacheMeters;
import io.redtier.runtime.cache.CacheSnapshot;
import io.redtier.runtime.cache.CacheStore;
import io.redtier.runtime.cache.format.UnpackLimit;
import io.redtier.runtime.cache.format.ValueCodec.Decoded;
import io.redtier.runtime.document.CacheEntry.OnRedisFailure;
import io.redtier.runtime.document.CacheEntry.ReadFrom;
import io.redtier.runtime.load.CacheLoads;
import io.redtier.runtime.load.Load;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Applies {@code staleIfError} to a key whose stored value is no longer fresh. Thread-safe. */
public record StaleValue<T>(CacheSnapshot<T> snapshot, String key) {
    private static final Logger LOG = LoggerFactory.getLogger(StaleValue.class);
    private static final int MAX_CAUSES = 16;

    public boolean isPaused() {
        return snapshot.origin().loads().pauses().contains(key, snapshot.clock().millis());
    }

    /**
     * Returns whether the caller reloads the value although Redis grants no lease. One caller of this process does. Once the origin
     * has answered, all callers load, because they would otherwise alternate between two values.
     */
    public boolean beginWithoutLease() {
        if (snapshot.policy().onRedisFailure().mode() == OnRedisFailure.Mode.Fail) {
            return false;
        }
        CacheLoads loads = snapshot.origin().loads();
        long now = snapshot.clock().millis();
        boolean leased = loads.localLeases().tryBegin(key, now, snapshot.lease().toMillis());
        if (leased && isPaused()) {
            endWithoutLease();
            return false;
        }
        return leased || loads.superseded().contains(key, now);
    }

    /** Ends a successful reload that had no lease. */
    public void loadedWithoutLease() {
        snapshot.origin()
                .loads()
                .superseded()
                .begin(key, snapshot.clock().millis(), snapshot.lease().toMillis());
        endWithoutLease();
    }

    /** Lets the next caller reload the value. */
    void endWithoutLease() {
        snapshot.origin().loads().localLeases().end(key);
    }

    /** Starts the pause if the origin has failed. Call this while the lease is held, so that no other reload starts. */
    public void failed(Throwable failure) {
        if (replaces(failure)) {
            LOG.debug("cache \"{}\" could not reload a stale value", snapshot.name(), failure);
            snapshot.meters().count(CacheMeters.Event.REFRESH_FAILED);
            snapshot.origin().loads().superseded().end(key);
            snapshot.origin()
                    .loads()
                    .pauses()
                    .begin(
                            key,
                            snapshot.clock().millis(),
                            snapshot.policy().staleIfError().retryAfter().toMillis());
        }
        endWithoutLease();
    }

    /** Returns whether the caller gets the stored value instead of a failure. */
    public boolean replaces(Throwable failure) {
        return failure instanceof Exception && !Load.isInterruption(failure) && !isAnswer(failure);
    }

    /** Returns whether the policy lists an exception, or one of its causes, as an answer of the origin. */
    public boolean isAnswer(Throwable failure) {
        Throwable cause = failure;
        for (int depth = 0; cause != null && depth < MAX_CAUSES; depth++, cause = cause.getCause()) {
            for (Class<?> type = cause.getClass(); type != null; type = type.getSuperclass()) {
                List<String> answers = snapshot.policy().staleIfError().answers();
                if (answers.contains(type.getName())
                        || answers.contains(type.getName().replace('$', '.'))) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Counts and returns a value that was just read. */
    public Lookup<T> serve(Decoded<T> found) {
        if (!snapshot.isStale(found.metadata())) {
            return snapshot.hit(found);
        }
        snapshot.meters().count(CacheMeters.Event.STALE);
        return new Lookup<>(found.value(), Lookup.Source.STALE);
    }

    /** Reads the value again, because it may have expired or been invalidated during the load. Null if it is gone. */
    @Nullable
    Lookup<T> read() {
        CacheStore store = beginRead();
        try {
            if (snapshot.codec().unpackLimit() != null) {
                requireRoom(store.size());
            }
            return serve(store, snapshot.read(store, ReadFrom.Primary));
        } catch (RedisUnavailableException e) {
            return snapshot.stale(key);
        }
    }

    /** As {@link #read()}, without blocking. */
    CompletableFuture<Lookup<T>> read(AsyncOperations operations) {
        CacheStore store = beginRead();
        return fetch(operations, store)
                .thenApply(parts -> serve(store, parts))
                .exceptionally(unavailable -> snapshot.stale(key));
    }

    /** Reads the entry from the primary without blocking. */
    CompletableFuture<List<byte[]>> fetch(AsyncOperations operations, CacheStore store) {
        return snapshot.codec().unpackLimit() == null
                ? fetchAnySize(operations, store)
                : store.size(operations.calls())
                        .thenAccept(this::requireRoom)
                        .thenCompose(fits -> fetchAnySize(operations, store));
    }

    /** Another process may have replaced the value with a larger one. */
    private void requireRoom(long storedBytes) {
        if (storedBytes > snapshot.codec().grant(storedBytes)) {
            throw new UnpackLimit.ExceededException(storedBytes);
        }
    }

    private CompletableFuture<List<byte[]>> fetchAnySize(AsyncOperations operations, CacheStore store) {
        return snapshot.refresh(operations, ReadFrom.Primary)
                .thenCombine(
                        operations.calls().read(snapshot.redis(), ReadFrom.Primary, store.valueKey(), store.hash()),
                        (refreshed, parts) -> parts);
    }

    private CacheStore beginRead() {
        expireVersion(snapshot);
        return snapshot.store(key);
    }

    /** Makes the next read learn of all purges and invalidated tags. */
    public static void expireVersion(CacheSnapshot<?> snapshot) {
        snapshot.generations().expire();
        if (snapshot.tagging().isEnabled()) {
            snapshot.tagging().log().expire();
        }
    }

    private @Nullable Lookup<T> serve(CacheStore store, List<byte[]> parts) {
        Decoded<T> found = snapshot.decodeAnyAge(store, parts);
        return found == null ? null : serve(found);
    }
}
