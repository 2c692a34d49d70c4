package io.redtier.runtime.cache.handle;

import io.redtier.runtime.cache.CacheSnapshot;
import io.redtier.runtime.cache.CacheStore;
import io.redtier.runtime.cache.format.EntryMetadata;
import io.redtier.runtime.cache.format.Unpacker;
import io.redtier.runtime.proxy.CacheSteps.Found;
import io.redtier.runtime.redis.KeyLength;
import io.redtier.runtime.redis.RedisConnection.Repeat;
import io.redtier.runtime.redis.script.Script;
import io.redtier.runtime.redis.script.ScriptValues;
import io.redtier.runtime.tag.TagLogs;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** The first and last bytes of one stored entry, for a caller that knows its format and does not need its middle. */
public final class EntryEnds<T> {
    private static final Script ENDS = Script.load("cache_ends");

    private final CacheSnapshot<T> snapshot;
    private final CacheStore store;
    private final long length;
    private final byte[] first;
    private final byte[] last;

    private EntryEnds(CacheSnapshot<T> snapshot, CacheStore store, List<?> reply) {
        this.snapshot = snapshot;
        this.store = store;
        this.length = (Long) reply.get(0);
        this.first = (byte[]) reply.get(1);
        this.last = (byte[]) reply.get(2);
    }

    /** See {@link PolicySteps#findEnds}. */
    static <T> @Nullable EntryEnds<T> read(CacheSnapshot<T> snapshot, String key, int bytes) {
        KeyLength.check("cache", snapshot.name(), key);
        CacheStore store = snapshot.store(key);
        CompletableFuture<Void> tags = snapshot.tagging().refresh();
        if (snapshot.generations().isAged()) {
            snapshot.generations().fetch();
        }
        List<?> reply = (List<?>)
                snapshot.redis().eval(ENDS, List.of(store.valueKey()), List.of(ScriptValues.bytes(bytes)), Repeat.READ);
        TagLogs.await(tags);
        return reply.isEmpty() || Unpacker.isPackedString((byte[]) reply.get(1))
                ? null
                : new EntryEnds<>(snapshot, store, reply);
    }

    /** Returns the first bytes of the value, without the metadata. */
    public byte[] start() {
        return Arrays.copyOfRange(first, valueOffset(), first.length);
    }

    private int valueOffset() {
        return EntryMetadata.isAtStartOf(first) ? EntryMetadata.LENGTH : 0;
    }

    /**
     * Decodes the value with a range of its bytes replaced. The result never enters the near cache.
     *
     * @param from an offset in {@link #start}
     * @param to   the offset after the range
     * @return null if the entry is invalidated, or if bytes outside the range were not read
     * @throws IOException if the result is unreadable
     */
    public @Nullable Found<T> decodeReplacing(int from, long to, byte[] replacement) throws IOException {
        int before = valueOffset() + from;
        long after = length - valueOffset() - to;
        if (after < 0 || after > last.length) {
            return null;
        }
        byte[] shortened = ByteBuffer.allocate(before + replacement.length + (int) after)
                .put(first, 0, before)
                .put(replacement)
                .put(last, last.length - (int) after, (int) after)
                .array();
        return StepRead.found(snapshot, snapshot.decodeOrFail(store, List.of(shortened)));
    }
}
