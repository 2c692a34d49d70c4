package io.redtier.runtime.writebehind;

import io.redtier.runtime.RedisUnavailableException;
import io.redtier.runtime.redis.BatchLimits;
import io.redtier.runtime.redis.ScriptBatch;
import io.redtier.runtime.writebehind.PendingWrites.Site;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import java.util.function.IntPredicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the pending changes of one call's keys in one location. The first lookup reads ahead in all partitions, in one round
 * trip. A partition whose changes did not fit is read again when they are needed. Not thread-safe.
 */
final class PendingReads {
    private static final Logger LOG = LoggerFactory.getLogger(PendingReads.class);

    private final Site site;
    private final int bytesPerPartition;
    private final IntPredicate isOvertaken;
    private final Map<Integer, Part> parts = new HashMap<>();
    private boolean hasReadAhead;

    /**
     * @param bytes       how much to hold at most, apart from the value that is asked for
     * @param isOvertaken see {@link PendingWrites#isOvertaken}
     */
    PendingReads(Site site, Collection<String> keys, int bytes, IntPredicate isOvertaken) {
        this.site = site;
        this.bytesPerPartition = bytes / Partition.COUNT;
        this.isOvertaken = isOvertaken;
        keys.forEach(key -> partOf(key).unread.add(key));
    }

    /** Returns the pending change of a key; null if there is none or Redis does not answer. */
    byte[] find(String key) {
        if (!hasReadAhead && parts.size() > 1) {
            hasReadAhead = true;
            readAhead();
        }
        Part part = partOf(key);
        if (!part.read.containsKey(key)) {
            part.unread.addFirst(key);
            try {
                read(List.of(part), true);
            } catch (RedisUnavailableException e) {
                LOG.debug(
                        "cache \"{}\" could not check for a pending change, so it may load a stale value",
                        site.cache(),
                        e);
                part.accept(Collections.nCopies(part.next().size(), null));
            }
        }
        return part.read.remove(key);
    }

    private Part partOf(String key) {
        return parts.computeIfAbsent(Partition.numberOf(key), Part::new);
    }

    private void readAhead() {
        try {
            read(List.copyOf(parts.values()), false);
        } catch (RedisUnavailableException e) {
            // In Cluster mode, the other shards may still answer.
            LOG.debug("cache \"{}\" checks each partition separately for pending changes", site.cache(), e);
        }
    }

    private void read(List<Part> some, boolean needsFirst) {
        List<ScriptBatch.Call> calls = new ArrayList<>();
        some.forEach(part -> calls.add(
                PartitionCalls.readCall(site.partition(part.number), part.next(), bytesPerPartition, needsFirst)));
        List<List<byte[]>> replies = PartitionCalls.read(site.redis(), calls);
        for (int i = 0; i < some.size(); i++) {
            List<byte[]> values = replies.get(i);
            boolean isOutdated =
                    values.stream().anyMatch(value -> value != null) && isOvertaken.test(some.get(i).number);
            some.get(i).accept(isOutdated ? Collections.nCopies(values.size(), null) : values);
        }
    }

    /** The keys of one partition. */
    private static final class Part {
        private final int number;
        private final SequencedSet<String> unread = new LinkedHashSet<>();
        /** The result of the last read, with null for a key without a change. */
        private final Map<String, byte[]> read = new HashMap<>();

        Part(int number) {
            this.number = number;
        }

        List<String> next() {
            return unread.stream().limit(BatchLimits.MAX_KEYS).toList();
        }

        void accept(List<byte[]> values) {
            read.clear();
            values.forEach(value -> read.put(unread.removeFirst(), value));
        }
    }
}
