package io.redtier.runtime.cache;

import io.redtier.runtime.CacheWriter;
import io.redtier.runtime.RedisUnavailableException;
import io.redtier.runtime.document.CacheEntry.Invalidation;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes a value to its origin and then to the cache. The cached value is deleted and loads are blocked before; the new
 * value is cached only if nobody else has changed or invalidated the entry meanwhile.
 *
 * @param snapshot the cache
 * @param key      the key, without prefix
 * @param value    the new value
 */
record WriteThrough<T>(CacheSnapshot<T> snapshot, String key, T value) {
    private static final Logger LOG = LoggerFactory.getLogger(WriteThrough.class);

    /** Returns whether the cache surely holds no older value. */
    boolean writeBy(CacheWriter<? super T> writer) {
        long encodedAt = snapshot.clock().millis();
        // First, so that nothing has happened if the value cannot be encoded.
        EncodedEntry<T> encoded = snapshot.policy().invalidation() == Invalidation.Update
                ? EntryEncoder.encode(
                        snapshot,
                        key,
                        value,
                        snapshot.latestVersion(),
                        snapshot.meters().lastLoadMillis())
                : null;
        LoadBlock block = new LoadBlock(snapshot, snapshot.store(key));
        boolean written = false;
        try {
            begin(block, encoded != null && snapshot.policy().holdsOnlyCopy());
            LoaderCalls.write(snapshot.name(), key, value, writer);
            written = true;
        } finally {
            // Also if it could not begin: its renewals would block loads for ever.
            if (!written && !block.refused) {
                end(block, null);
            }
        }
        boolean ended = end(block, encoded == null || snapshot.expiry() == null ? encoded : aged(encoded, encodedAt));
        if (block.refused) {
            snapshot.failIfConfigured(new RedisUnavailableException(
                    snapshot.policy().cluster(),
                    "OOM: the origin was written, but Redis has no memory for the new value; free memory, or raise maxmemory",
                    null));
        }
        return ended;
    }

    /** Deducts the writer's time from a TTL that may stand for a deadline; null if nothing is left. */
    private EncodedEntry<T> aged(EncodedEntry<T> encoded, long encodedAt) {
        long left = encoded.ttl().toMillis() - Math.max(0, snapshot.clock().millis() - encodedAt);
        return left < 1 ? null : new EncodedEntry<>(encoded.value(), encoded.parts(), Duration.ofMillis(left));
    }

    private void begin(LoadBlock block, boolean needsRoom) {
        try {
            block.begin(snapshot.renewals(), needsRoom);
        } catch (RedisUnavailableException e) {
            snapshot.failIfConfigured(e);
            LOG.debug("cache \"{}\" could not delete the old value before writing to the origin", snapshot.name(), e);
        } finally {
            snapshot.invalidateNear(key);
        }
    }

    private boolean end(LoadBlock block, EncodedEntry<T> encoded) {
        try {
            Change change = Change.of(snapshot, Change.Kind.PUT_AFTER_WRITE, List.of(key));
            return change.tryRun(() -> {
                try {
                    change.awaitEarlierPuts();
                } finally {
                    block.end(encoded);
                }
            });
        } finally {
            RecordedStores.written(snapshot, key, encoded);
        }
    }

    /**
     * Blocks loads of one key while its origin is written, however long that takes: the lease is renewed at every third
     * of its time, so that it ends soon after a process that died. Thread-safe.
     */
    private static final class LoadBlock {
        private final CacheSnapshot<?> cache;
        private final CacheStore store;
        private final Duration lease;
        private final String writer = UUID.randomUUID().toString();
        private Future<?> renewal;
        private boolean ended;

        /** Whether Redis had no memory for the value. Only the writer's thread uses it. */
        private boolean refused;

        LoadBlock(CacheSnapshot<?> cache, CacheStore store) {
            this.cache = cache;
            this.store = store;
            this.lease = cache.lease();
        }

        /** @param executor renews the lease, also if this call fails, unless Redis has rejected it for lack of room */
        synchronized void begin(ScheduledExecutorService executor, boolean needsRoom) {
            scheduleRenewal(executor);
            try {
                store.blockLoads(writer, lease, false, needsRoom);
            } catch (RedisUnavailableException e) {
                refused = needsRoom && ValueWrite.isOutOfMemory(e);
                ended = refused;
                throw e;
            }
        }

        private void scheduleRenewal(ScheduledExecutorService executor) {
            try {
                renewal = executor.schedule(
                        () -> renew(executor), Math.max(1, lease.toMillis() / 3), TimeUnit.MILLISECONDS);
            } catch (RejectedExecutionException e) {
                LOG.debug("Redtier was closed while {} was being written", store.valueKey());
            }
        }

        private synchronized void renew(ScheduledExecutorService executor) {
            if (ended) {
                return;
            }
            // First, so that nothing that is thrown below ends the renewals.
            scheduleRenewal(executor);
            try {
                store.blockLoads(writer, lease, true, false);
            } catch (RedisUnavailableException e) {
                LOG.debug("Redis is unavailable while {} is being written", store.valueKey(), e);
            } catch (Throwable e) {
                LOG.warn("could not renew the write lease of {}, retrying", store.valueKey(), e);
            }
        }

        /** @param encoded cached if nothing else has changed the entry meanwhile; null: nothing is cached */
        synchronized void end(EncodedEntry<?> encoded) {
            ended = true;
            if (renewal != null) {
                renewal.cancel(false);
            }
            if (encoded == null) {
                store.unblockLoads(writer);
            } else {
                refused = new ValueWrite(cache, store, ValueWrite.Kind.WRITE_THROUGH, writer, encoded).run()
                        == ValueWrite.Outcome.NO_MEMORY;
            }
        }
    }
}
