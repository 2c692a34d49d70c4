package io.redtier.runtime.cache.handle;

import io.redtier.runtime.cache.CacheSnapshot;
import io.redtier.runtime.cache.CacheStore;
import io.redtier.runtime.cache.format.Unpacker;
import io.redtier.runtime.cache.format.ValueCodec.Decoded;
import io.redtier.runtime.cache.near.NearCache;
import io.redtier.runtime.document.CacheEntry.ReadFrom;
import io.redtier.runtime.proxy.CacheSteps.Read;
import io.redtier.runtime.redis.KeyLength;
import io.redtier.runtime.redis.loop.LoopCalls;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads one key on an event loop, with the result of a {@link BatchRead}. It leaves to that class whatever needs a second
 * call, a replica or decompression.
 */
record LoopRead<T>(CacheSnapshot<T> snapshot, String key, int longest) {
    private static final Logger LOG = LoggerFactory.getLogger(LoopRead.class);

    /** See {@link PolicySteps#findOnLoop}. */
    boolean start(LoopCalls redis, ReadFrom from, Consumer<Read<T>> then) {
        KeyLength.check("cache", snapshot.name(), key);
        Long compressAbove = snapshot.policy().storage().compressAbove();
        if (snapshot.isHash()
                || (compressAbove != null && compressAbove < longest)
                || (from != ReadFrom.Primary && !snapshot.redis().isClustered())
                || snapshot.nearEntry(key) != null
                || !knowsInvalidations()) {
            return false;
        }
        CacheStore store = snapshot.store(key);
        NearCache.Mark mark = snapshot.mark(key);
        return redis.readStart(snapshot.redis(), store.valueKey(), longest, reply -> {
            Read<T> read;
            try {
                read = read(store, mark, reply);
            } catch (IOException | RuntimeException | Error e) {
                LOG.debug("cache \"{}\" could not decode a value on the event loop", snapshot.name(), e);
                read = null;
            }
            then.accept(read);
        });
    }

    /** Returns whether the local copies of the generation and of the invalidated tags are recent enough. */
    private boolean knowsInvalidations() {
        if (snapshot.generations().isAged()) {
            return false;
        }
        CompletableFuture<Void> tags = snapshot.tagging().refresh();
        return tags.isDone() && !tags.isCompletedExceptionally();
    }

    @SuppressWarnings("ReferenceEquality") // Identity is intended.
    private @Nullable Read<T> read(CacheStore store, NearCache.Mark mark, Object reply) throws IOException {
        if (reply == null) {
            return new Read<>(null, true);
        }
        if (reply == LoopCalls.NOT_EXECUTED) {
            return null;
        }
        if (!(reply instanceof byte[] stored) || stored.length >= longest) {
            return new Read<>(null, false);
        }
        if (Unpacker.isPackedString(stored)) {
            return null;
        }
        Decoded<T> found = snapshot.decodeOrFail(store, List.of(stored));
        if (found != null && snapshot.hasNear()) {
            if (found.metadata().expiresAt() == 0) {
                // The near cache needs the TTL from Redis.
                return null;
            }
            snapshot.keepNear(key, store, mark, found);
        }
        return BatchRead.complete(snapshot, found);
    }
}
