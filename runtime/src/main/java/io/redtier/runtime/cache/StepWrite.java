package io.redtier.runtime.cache;

import io.redtier.runtime.RedisUnavailableException;
import io.redtier.runtime.cache.ValueWrite.Kind;
import io.redtier.runtime.cache.format.EncodedEntry;
import io.redtier.runtime.invalidation.Renewal;
import io.redtier.runtime.invalidation.Target;
import io.redtier.runtime.invalidation.VersionMarker;
import io.redtier.runtime.redis.KeyLength;
import io.redtier.runtime.redis.ScriptBatch;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Stores a value or a marker for a caller of {@code PolicySteps}. Each put returns whether the value is stored.
 *
 * @param kept replaces the policy's TTL
 */
public record StepWrite<T>(String key, T value, Duration kept) {
    /** Stores a value that was loaded under a version of the cache. */
    public boolean put(CacheSnapshot<T> snapshot, CacheVersion version) {
        return put(snapshot, version, Kind.LOADED_PUT);
    }

    private boolean put(CacheSnapshot<T> snapshot, CacheVersion version, Kind kind) {
        return snapshot.pending().puts().run(key, () -> store(snapshot, version, kind, Change.put(snapshot, key)));
    }

    /** Stores a current value. A {@link VersionMarker} is an invalidation, and is renewed later if this call fails. */
    public boolean put(CacheSnapshot<T> snapshot, SnapshotSource<T> later) {
        if (!(value instanceof VersionMarker<?> marker)) {
            return snapshot.pending().puts().run(key, () -> put(snapshot, snapshot.latestVersion(), Kind.PUT));
        }
        Renewal renewal = new Renewal(marker, () -> renewalCall(later.current(), marker));
        Change change = new Change(snapshot, Change.Kind.INVALIDATION, List.of(new Target.Version(key)), renewal);
        return store(snapshot, snapshot.latestVersion(), Kind.PUT, change);
    }

    /** See {@code PolicySteps.overwrite}. */
    public static <T> boolean overwrite(CacheSnapshot<T> snapshot, String key, T value) {
        KeyLength.check("cache", snapshot.name(), key);
        return snapshot.pending().puts().run(key, () -> storePatiently(snapshot, key, value));
    }

    private static <T> boolean storePatiently(CacheSnapshot<T> snapshot, String key, T value) {
        EncodedEntry<T> encoded = EntryEncoder.encode(
                snapshot,
                key,
                value,
                snapshot.latestVersion(),
                snapshot.meters().lastLoadMillis());
        CacheStore store = snapshot.store(key);
        AtomicBoolean stored = new AtomicBoolean();
        ValueWrite write = encoded == null ? null : ValueWrite.put(snapshot, key, encoded);
        Runnable call = write == null
                ? store::invalidatePatiently
                : () -> stored.set(write.repeatPatiently() == ValueWrite.Outcome.STORED);
        if (!Change.put(snapshot, key).run(call)) {
            throw notReplaced(snapshot);
        }
        RecordedStores.written(snapshot, key, encoded);
        if (write != null && write.wasAtMaxmemory()) {
            throw atMaxmemory(snapshot);
        }
        return stored.get();
    }

    /** Returns the failure of a put that has waited for Redis in vain. */
    public static RedisUnavailableException notReplaced(CacheSnapshot<?> snapshot) {
        return new RedisUnavailableException(
                snapshot.policy().cluster(), "could not replace the cached value; try again", null);
    }

    /** Returns the failure of a put that a full Redis has refused. */
    public static RedisUnavailableException atMaxmemory(CacheSnapshot<?> snapshot) {
        return new RedisUnavailableException(
                snapshot.policy().cluster(),
                "Redis is at maxmemory, so the value was not stored, and the previous value was removed; raise"
                        + " maxmemory, or free memory",
                null);
    }

    private boolean store(CacheSnapshot<T> snapshot, CacheVersion version, Kind kind, Change change) {
        KeyLength.check("cache", snapshot.name(), key);
        EncodedEntry<T> encoded = EntryEncoder.encode(snapshot, key, value, version, 0, kept);
        AtomicBoolean stored = new AtomicBoolean();
        boolean done = encoded != null
                && change.tryRun(() -> stored.set(new ValueWrite(snapshot, snapshot.store(key), kind, "", encoded).run()
                        == ValueWrite.Outcome.STORED));
        RecordedStores.written(snapshot, key, encoded);
        return done && stored.get();
    }

    @SuppressWarnings("unchecked")
    private ScriptBatch.Call renewalCall(CacheSnapshot<T> snapshot, VersionMarker<?> marker) {
        EncodedEntry<T> encoded = snapshot == null
                ? null
                : EntryEncoder.encode(snapshot, key, (T) marker.renewed(), snapshot.version(), 0, kept);
        return encoded == null ? null : ValueWrite.put(snapshot, key, encoded).call();
    }
}
