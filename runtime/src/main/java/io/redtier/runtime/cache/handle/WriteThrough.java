package io.redtier.runtime.cache.handle;

import io.redtier.runtime.CacheWriter;
import io.redtier.runtime.RedisUnavailableException;
import io.redtier.runtime.cache.CacheSnapshot;
import io.redtier.runtime.cache.CacheStore;
import io.redtier.runtime.cache.Change;
import io.redtier.runtime.cache.EntryEncoder;
import io.redtier.runtime.cache.RecordedStores;
import io.redtier.runtime.cache.ValueWrite;
import io.redtier.runtime.cache.fill.LoaderCalls;
import io.redtier.runtime.cache.format.EncodedEntry;
import io.redtier.runtime.document.CacheEntry.Invalidation;
import io.redtier.runtime.redis.RedisConnection.Repeat;
import io.redtier.runtime.redis.ScheduledCalls;
import io.redtier.runtime.redis.script.ScriptCall;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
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
    private @Nullable EncodedEntry<T> aged(EncodedEntry<T> encoded, long encodedAt) {
        long left = encoded.ttl().toMillis() - Math.max(0, snapshot.clock().millis() - encodedAt);
        return left < 1 ? null : new EncodedEntry<>(encoded.value(), encoded.parts(), Duration.ofMillis(left));
    }

    private void begin(LoadBlock block, boolean needsRoom) {
        try {
            block.begin(needsRoom);
        } catch (RedisUnavailableException e) {
            snapshot.failIfConfigured(e);
            LOG.debug("cache \"{}\" could not delete the old value before writing to the origin", snapshot.name(), e);
        } finally {
            snapshot.invalidateNear(key);
        }
    }

    private boolean end(LoadBlock block, @Nullable EncodedEntry<T> encoded) {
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
    private static final class LoadBlock extends ScheduledCalls.Task {
        private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

        private final CacheSnapshot<?> cache;
        private final CacheStore store;
        private final String writer = UUID.randomUUID().toString();
        private CompletableFuture<Void> renewal = CompletableFuture.completedFuture(null);
        private long sentAt;
        private boolean ended;

        /** Whether Redis had no memory for the value. Only the writer's thread uses it. */
        private boolean refused;

        LoadBlock(CacheSnapshot<?> cache, CacheStore store) {
            this.cache = cache;
            this.store = store;
            this.sentAt = cache.clock().millis();
        }

        /** Starts the renewals even if this call fails, unless Redis has rejected it for lack of room. */
        void begin(boolean needsRoom) {
            try {
                store.redis().eval(store.blockLoadsCall(writer, cache.lease(), false, needsRoom), Repeat.SAFE);
            } catch (RedisUnavailableException e) {
                refused = needsRoom && ValueWrite.isOutOfMemory(e);
                throw e;
            } finally {
                if (!refused) {
                    cache.renewals().add(store.redis(), untilRenewal(), this);
                }
            }
        }

        private long untilRenewal() {
            long elapsed = Math.max(0, cache.clock().millis() - sentAt);
            return TimeUnit.MILLISECONDS.toNanos(Math.max(1, cache.lease().toMillis() / 3 - elapsed));
        }

        @Override
        protected synchronized @Nullable ScriptCall call() {
            if (ended) {
                return null;
            }
            renewal = new CompletableFuture<>();
            sentAt = cache.clock().millis();
            return store.blockLoadsCall(writer, cache.lease(), true, false);
        }

        @Override
        protected synchronized long onReply(Object reply) {
            renewal.complete(null);
            return Math.min(untilRenewal(), reply instanceof RedisUnavailableException ? RETRY_NANOS : Long.MAX_VALUE);
        }

        /** @param encoded cached if nothing else has changed the entry meanwhile; null: nothing is cached */
        void end(@Nullable EncodedEntry<?> encoded) {
            synchronized (this) {
                ended = true;
            }
            // A renewal that reached Redis later would delete the new value. No reply comes if its thread has failed.
            renewal.completeOnTimeout(null, 1, TimeUnit.MINUTES).join();
            cache.renewals().remove(store.redis(), this);
            if (encoded == null) {
                store.unblockLoads(writer);
            } else {
                refused = new ValueWrite(cache, store, ValueWrite.Kind.WRITE_THROUGH, writer, encoded).run()
                        == ValueWrite.Outcome.NO_MEMORY;
            }
        }
    }
}
