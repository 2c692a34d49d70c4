package io.redtier.runtime.cache.handle;

import io.redtier.runtime.Lookup;
import io.redtier.runtime.RedisUnavailableException;
import io.redtier.runtime.cache.CacheSnapshot;
import io.redtier.runtime.cache.EntryEncoder;
import io.redtier.runtime.cache.RecordedStores;
import io.redtier.runtime.cache.ValueWrite;
import io.redtier.runtime.cache.fill.LeasedLoad;
import io.redtier.runtime.cache.format.EncodedEntry;
import io.redtier.runtime.cache.format.LabeledEntry;
import io.redtier.runtime.cache.format.ValueCodec.Decoded;
import io.redtier.runtime.document.CacheEntry.ReadFrom;
import io.redtier.runtime.invalidation.PendingSet;
import io.redtier.runtime.invalidation.Target;
import io.redtier.runtime.thread.Sleep;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Writes an entry only if there is no usable one. The lease of the key makes one of all concurrent callers the writer. */
public final class ExclusiveEntry {
    private static final long PAUSE_MILLIS = 10;
    /** Lets the lease of a process that has died expire. */
    private static final Duration GRACE = Duration.ofSeconds(1);

    private final CacheSnapshot<LabeledEntry> snapshot;
    private final String key;

    ExclusiveEntry(CacheSnapshot<LabeledEntry> snapshot, String key) {
        this.snapshot = snapshot;
        this.key = key;
    }

    /**
     * Returns the existing value, or null after writing. Also returns null, without writing, if Redis is unavailable or
     * another caller keeps the lease for longer than the policy's {@code lease}.
     *
     * @param existing gives the usable value for what is cached (null if nothing is), or null if there is none
     * @param diverted writes the value elsewhere and returns true, or returns false to have {@code entry} stored
     * @throws RedisUnavailableException with {@code onRedisFailure: Fail}, or if {@code diverted} throws it
     */
    public <V> @Nullable V putIfAbsent(
            Function<Lookup<LabeledEntry>, V> existing, BooleanSupplier diverted, LabeledEntry entry) {
        long deadline = System.nanoTime() + snapshot.lease().plus(GRACE).toNanos();
        do {
            LeasedLoad<LabeledEntry> load = LeasedLoad.of(snapshot, key);
            boolean leased = false;
            V found;
            try {
                leased = load.store().takeLeaseToRefresh(load.owner(), snapshot.lease(), Long.MAX_VALUE);
                Decoded<LabeledEntry> cached = LabeledCache.read(snapshot, key, ReadFrom.Primary);
                found = existing.apply(cached == null ? null : CacheSnapshot.lookup(cached));
            } catch (RedisUnavailableException e) {
                if (leased) {
                    load.store().releaseLater(load.owner());
                }
                snapshot.failIfConfigured(e);
                boolean unused = diverted.getAsBoolean();
                return null;
            }
            if (leased && (found != null || write(load, diverted, entry))) {
                load.release();
                return found;
            }
            if (found != null) {
                return found;
            }
        } while (System.nanoTime() - deadline < 0 && Sleep.forMillis(PAUSE_MILLIS));
        boolean unused = diverted.getAsBoolean();
        return null;
    }

    /** Returns false if the lease was lost, so that another caller may have written. */
    private boolean write(LeasedLoad<LabeledEntry> load, BooleanSupplier diverted, LabeledEntry entry) {
        if (diverted.getAsBoolean()) {
            return true;
        }
        EncodedEntry<LabeledEntry> encoded = EntryEncoder.encode(snapshot, key, entry, snapshot.version(), 0);
        PendingSet.Attempt put = snapshot.pending().beginPut(Target.keys(List.of(key)));
        boolean stored = false;
        try {
            put.ready().join();
            if (encoded == null) {
                return true;
            }
            ValueWrite.Outcome outcome =
                    new ValueWrite(snapshot, load.store(), ValueWrite.Kind.PUT, load.owner(), encoded).run();
            stored = outcome == ValueWrite.Outcome.STORED;
            return outcome != ValueWrite.Outcome.LEASE_LOST;
        } catch (RedisUnavailableException e) {
            snapshot.failIfConfigured(e);
            return true;
        } finally {
            snapshot.invalidateNear(key);
            put.end(stored);
            RecordedStores.written(snapshot, key, encoded);
        }
    }
}
