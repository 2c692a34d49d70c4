package io.redtier.runtime.cache.bulk;

import io.redtier.runtime.Lookup;
import io.redtier.runtime.RedisUnavailableException;
import io.redtier.runtime.cache.CacheSnapshot;
import io.redtier.runtime.cache.CacheStore;
import io.redtier.runtime.cache.FetchedEntry;
import io.redtier.runtime.cache.format.EncodedEntry;
import io.redtier.runtime.cache.format.UnpackLimit;
import io.redtier.runtime.cache.format.ValueCodec.Decoded;
import io.redtier.runtime.cache.near.NearCache;
import io.redtier.runtime.redis.EntryReads;
import io.redtier.runtime.redis.RedisConnection.Repeat;
import io.redtier.runtime.redis.ScriptBatch;
import io.redtier.runtime.tag.TagLogs;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Fills a {@link ReadPage} without loading, and fetches and decompresses no more than its capacity at a time. A batch of small
 * Strings takes one round trip per Redis node. Hashes and larger Strings are measured first. Not thread-safe.
 */
public final class PageRead<T> {
    /** Most keys may be absent, so batches of large values do not shrink below this size. */
    private static final int MIN_BATCH = 100;

    private final CacheSnapshot<T> snapshot;
    private final ReadPage<T> page;
    private final List<FetchedEntry<T>> fetched = new ArrayList<>();

    private record Wanted(int index, String key, CacheStore store, NearCache.Mark mark) {}

    public PageRead(CacheSnapshot<T> snapshot, ReadPage<T> page) {
        this.snapshot = snapshot.unpacking(declaredBytes -> page.room());
        this.page = page;
    }

    /** @throws RedisUnavailableException only with {@code onRedisFailure: Fail} */
    public void run() {
        int from = 0;
        while (from < page.keys().size() && !page.isFull()) {
            int fitting = snapshot.batchSizer().keys(page.capacity());
            int to = Math.min(page.keys().size(), from + Math.max(MIN_BATCH, fitting));
            List<Wanted> batch = answerNearHits(from, to);
            try {
                readWhole(snapshot.isHash() || batch.size() > fitting ? batch : readSmall(batch));
            } catch (RedisUnavailableException e) {
                batch.stream().filter(one -> !page.isAnswered(one.index)).forEach(one -> unavailable(one, e));
            }
            FetchedEntry.keepNear(snapshot, fetched);
            fetched.clear();
            from = to;
        }
    }

    /** Returns the other keys. */
    private List<Wanted> answerNearHits(int from, int to) {
        List<Wanted> others = new ArrayList<>(to - from);
        for (int i = from; i < to; i++) {
            String key = page.keys().get(i);
            NearCache.Entry<T> near = snapshot.nearEntry(key);
            if (near == null) {
                others.add(new Wanted(i, key, snapshot.store(key), snapshot.mark(key)));
            } else {
                page.answer(i, near.hit());
            }
        }
        return page.isFull() ? List.of() : others;
    }

    /** Reads an equal share of the capacity of each String, and returns the keys of longer ones. */
    private List<Wanted> readSmall(List<Wanted> batch) {
        if (batch.isEmpty()) {
            return batch;
        }
        int longest = page.capacity() / batch.size();
        CompletableFuture<Void> tags = snapshot.tagging().refresh();
        List<Object> starts =
                snapshot.generations().readStartsWith(snapshot.policy().readFrom(), valueKeys(batch), longest);
        TagLogs.await(tags);
        List<Wanted> longer = new ArrayList<>();
        for (int i = 0; i < batch.size(); i++) {
            switch (starts.get(i)) {
                case null -> page.miss(batch.get(i).index);
                case byte[] start when start.length >= longest -> longer.add(batch.get(i));
                case byte[] whole -> decode(batch.get(i), List.of(whole));
                case Object failure -> unavailable(batch.get(i), (RedisUnavailableException) failure);
            }
        }
        return longer;
    }

    private void readWhole(List<Wanted> batch) {
        if (batch.isEmpty() || page.isFull()) {
            return;
        }
        List<Object> sizes = ScriptBatch.run(
                snapshot.redis(),
                CacheStore.SIZE,
                batch.stream().map(one -> one.store.sizeCall()).toList(),
                Repeat.READ);
        List<Wanted> present = new ArrayList<>();
        List<Wanted> absent = new ArrayList<>();
        long bytes = 0;
        for (int i = 0; i < batch.size(); i++) {
            long size = (Long) sizes.get(i);
            bytes += size;
            if (size == 0) {
                absent.add(batch.get(i));
            } else if (bytes <= page.room()) {
                present.add(batch.get(i));
            }
        }
        fetch(present);
        absent.forEach(one -> page.miss(one.index));
        if (present.size() + absent.size() < batch.size()) {
            page.markFull();
        }
    }

    private void fetch(List<Wanted> batch) {
        if (batch.isEmpty()) {
            return;
        }
        CompletableFuture<Void> tags = snapshot.tagging().refresh();
        snapshot.generations().latest();
        List<@Nullable List<byte[]>> entries =
                EntryReads.readAll(snapshot.redis(), snapshot.policy().readFrom(), valueKeys(batch), snapshot.isHash());
        TagLogs.await(tags);
        for (int i = 0; i < batch.size(); i++) {
            List<byte[]> parts = entries.get(i);
            if (parts == null) {
                unavailable(batch.get(i), BulkFetch.nodeDown(snapshot));
            } else {
                decode(batch.get(i), parts);
            }
        }
    }

    private void decode(Wanted one, List<byte[]> parts) {
        if (page.isFull()) {
            return;
        }
        snapshot.batchSizer().record(EncodedEntry.size(parts));
        Decoded<T> found;
        try {
            found = snapshot.decode(one.store, parts);
        } catch (UnpackLimit.ExceededException e) {
            page.markFull();
            return;
        }
        if (found == null) {
            page.miss(one.index);
            return;
        }
        page.answer(one.index, CacheSnapshot.lookup(found));
        if (snapshot.hasNear()) {
            fetched.add(new FetchedEntry<>(one.key, one.store, one.mark, found));
        }
    }

    private void unavailable(Wanted one, RedisUnavailableException failure) {
        snapshot.failIfConfigured(failure);
        NearCache.Entry<T> stale = snapshot.staleEntry(one.key);
        page.answer(one.index, stale == null ? null : new Lookup<>(stale.hit().value(), Lookup.Source.STALE));
    }

    private static List<String> valueKeys(List<Wanted> batch) {
        return batch.stream().map(one -> one.store.valueKey()).toList();
    }
}
