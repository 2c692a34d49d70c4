package io.redtier.runtime.cache.bulk;

import io.redtier.runtime.RedisUnavailableException;
import io.redtier.runtime.cache.BatchSizer;
import io.redtier.runtime.cache.CacheSnapshot;
import io.redtier.runtime.cache.format.EncodedEntry;
import io.redtier.runtime.cache.format.ValueCodec;
import io.redtier.runtime.document.CacheEntry.ReadFrom;
import io.redtier.runtime.redis.EntryReads;
import io.redtier.runtime.redis.PipelinedCalls;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Fetches the stored entries of many keys in batches whose replies are bounded in bytes. Of Strings only the first
 * bytes are read until their length is known; mostly that is all of them. Not thread-safe.
 */
final class BulkFetch {
    /** Batches of longer values are smaller by this factor. */
    private static final int STEP = 8;

    private final CacheSnapshot<?> snapshot;
    private final ReadFrom node;
    private final List<String> keys;
    private final Object[] found;

    private BulkFetch(CacheSnapshot<?> snapshot, ReadFrom node, List<String> keys) {
        this.snapshot = snapshot;
        this.node = node;
        this.keys = keys;
        this.found = new Object[keys.size()];
    }

    /**
     * @param keys keys in Redis
     * @return in the order of the keys the input of {@link ValueCodec#decode}, or a {@link RedisUnavailableException}
     */
    static Object[] of(CacheSnapshot<?> snapshot, ReadFrom node, List<String> keys) {
        BulkFetch fetch = new BulkFetch(snapshot, node, keys);
        List<Integer> all = IntStream.range(0, keys.size()).boxed().toList();
        if (snapshot.isHash()) {
            fetch.hashes(all);
        } else {
            fetch.strings(all, snapshot.batchSizer().keys());
        }
        return fetch.found;
    }

    private void strings(List<Integer> indexes, int most) {
        int atOnce = Math.min(indexes.size(), most);
        int longest = atOnce <= 1 ? Integer.MAX_VALUE : BatchSizer.MAX_BYTES / atOnce;
        List<Integer> longer = new ArrayList<>();
        for (int from = 0; from < indexes.size(); from += atOnce) {
            List<Integer> some = indexes.subList(from, Math.min(indexes.size(), from + atOnce));
            List<Object> starts = PipelinedCalls.readStarts(snapshot.redis(), node, keysAt(some), longest);
            long bytesSeen = 0;
            int seen = 0;
            for (int i = 0; i < starts.size(); i++) {
                if (!(starts.get(i) instanceof byte[] bytes)) {
                    found[some.get(i)] = starts.get(i) == null ? List.of() : starts.get(i);
                } else if (bytes.length >= longest) {
                    longer.add(some.get(i));
                } else {
                    found[some.get(i)] = List.of(bytes);
                    bytesSeen += bytes.length;
                    seen++;
                }
            }
            snapshot.batchSizer().record(bytesSeen, seen);
        }
        if (!longer.isEmpty()) {
            strings(longer, Math.max(1, most / STEP));
        }
    }

    private void hashes(List<Integer> indexes) {
        int from = 0;
        while (from < indexes.size()) {
            int atOnce = snapshot.batchSizer().wholeKeys(snapshot.policy().usualMaxValueSize());
            List<Integer> some = indexes.subList(from, Math.min(indexes.size(), from + atOnce));
            List<List<byte[]>> entries = EntryReads.readAll(snapshot.redis(), node, keysAt(some), true);
            for (int i = 0; i < entries.size(); i++) {
                List<byte[]> entry = entries.get(i);
                if (entry == null) {
                    found[some.get(i)] = nodeDown(snapshot);
                } else {
                    found[some.get(i)] = entry;
                    if (!entry.isEmpty()) {
                        snapshot.batchSizer().record(EncodedEntry.size(entry));
                    }
                }
            }
            from += atOnce;
        }
    }

    static RedisUnavailableException nodeDown(CacheSnapshot<?> snapshot) {
        return new RedisUnavailableException(
                snapshot.policy().cluster(), "a Redis node that holds some of the keys is down", null);
    }

    private List<String> keysAt(List<Integer> indexes) {
        return indexes.stream().map(keys::get).toList();
    }
}
