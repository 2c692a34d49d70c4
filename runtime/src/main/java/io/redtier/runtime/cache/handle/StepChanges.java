package io.redtier.runtime.cache.handle;

import io.redtier.runtime.RedisUnavailableException;
import io.redtier.runtime.cache.CacheSnapshot;
import io.redtier.runtime.cache.Change;
import io.redtier.runtime.cache.SnapshotSource;
import io.redtier.runtime.cache.StepWrite;
import io.redtier.runtime.cache.bulk.BulkChange;
import io.redtier.runtime.cache.format.EntryMetadata;
import io.redtier.runtime.redis.KeyLength;
import io.redtier.runtime.redis.RedisConnection.Repeat;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Replaces and deletes values, for a caller of {@link PolicySteps}. */
public final class StepChanges<T> {
    private final String name;
    private final SnapshotSource<T> snapshots;

    StepChanges(String name, SnapshotSource<T> snapshots) {
        this.name = name;
        this.snapshots = snapshots;
    }

    /**
     * Replaces a value, and waits through a switchover. Throws if Redis stays unavailable, and deletes nothing in that case.
     *
     * @param ttl null for the policy's TTL
     * @return false if the policy or the reserve rejects the value, so that only the previous value was deleted
     * @throws RedisUnavailableException also at {@code maxmemory}, after it has deleted the previous value
     */
    public boolean overwrite(String key, T value, List<String> tags, Duration ttl) {
        return StepWrite.overwrite(snapshots.require().taggedBy((k, v) -> tags).withTtl((k, v) -> ttl), key, value);
    }

    /** @throws IllegalArgumentException if the cache stores Hashes, and the value does not have that form */
    public void checkFormat(String key, T value) {
        CacheSnapshot<T> snapshot = snapshots.readable();
        if (snapshot == null || !snapshot.isHash()) {
            return;
        }
        try {
            snapshot.codec().encode(value, EntryMetadata.NONE, snapshot.policy().storage());
        } catch (IOException e) {
            throw new IllegalArgumentException(
                    "cache \"" + name + "\" cannot store key \"" + key + "\": " + e.getMessage(), e);
        }
    }

    /** As {@link #overwrite} for many valid keys. Returns the keys whose values the policy or the reserve rejects. */
    public List<String> overwriteAll(Map<String, T> values, List<String> tags, Duration ttl) {
        CacheSnapshot<T> view = snapshots.require().taggedBy((k, v) -> tags).withTtl((k, v) -> ttl);
        return new BulkChange<>(view, Repeat.PATIENT).overwriteAll(values);
    }

    /** As {@link #deleteOnce} for many valid keys, but throws if Redis stays unavailable. */
    public void deleteAllOnce(List<String> keys) {
        new BulkChange<>(snapshots.require(), Repeat.PATIENT).delete(keys, Change.Kind.PUT);
    }

    /** Deletes the value that an oversized value cannot replace. Unlike {@link PolicySteps#invalidate}, it waits through a switchover, and is not completed later. */
    public boolean deleteOnce(String key) {
        return delete(key, Change.Kind.PUT);
    }

    boolean delete(String key, Change.Kind kind) {
        KeyLength.check("cache", name, key);
        CacheSnapshot<T> snapshot = snapshots.current();
        return snapshot != null
                && Change.of(snapshot, kind, List.of(key))
                        .tryRun(
                                kind == Change.Kind.PUT
                                        ? snapshot.store(key)::invalidatePatiently
                                        : snapshot.store(key)::invalidate);
    }
}
