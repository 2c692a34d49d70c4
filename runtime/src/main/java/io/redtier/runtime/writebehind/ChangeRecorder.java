package io.redtier.runtime.writebehind;

import io.redtier.runtime.RedisUnavailableException;
import io.redtier.runtime.WriteBehindFullException;
import io.redtier.runtime.json.PayloadJson;
import io.redtier.runtime.mask.Masks;
import io.redtier.runtime.redis.BatchLimits;
import io.redtier.runtime.redis.KeyLength;
import io.redtier.runtime.redis.ScriptBatch;
import io.redtier.runtime.writebehind.PartitionCalls.Append;
import io.redtier.runtime.writebehind.PendingWrites.Site;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Records pending changes of one cache in batches. Thread-safe. */
final class ChangeRecorder<T> {
    private final String cache;
    private final PayloadJson<T> json;
    private final BiPredicate<Site, Integer> isOvertaken;

    /** @param isOvertaken see {@link PendingWrites#isOvertaken} */
    ChangeRecorder(String cache, PayloadJson<T> json, BiPredicate<Site, Integer> isOvertaken) {
        this.cache = cache;
        this.json = json;
        this.isOvertaken = isOvertaken;
    }

    /**
     * Records changes in batches, after it has checked them all. Stops after a batch that has not found enough room.
     *
     * @param recorded gets the keys of each batch that may have been recorded, also before a failure
     */
    void append(Site site, Map<String, ? extends T> values, Consumer<List<String>> recorded) {
        List<Map.Entry<String, byte[]>> changes = new ArrayList<>(values.size());
        values.forEach((key, value) -> changes.add(Map.entry(key(key), written(site, key, value))));
        for (List<Map.Entry<String, byte[]>> batch : batches(changes)) {
            Collection<List<Map.Entry<String, byte[]>>> byPartition = batch.stream()
                    .collect(Collectors.groupingBy(change -> Partition.numberOf(change.getKey())))
                    .values();
            List<Append> results = send(site, List.copyOf(byPartition), false, recorded);
            if (results.contains(Append.TOO_MANY_DEAD)) {
                throw WriteBehindFullException.ofDeadLetters(
                        cache, site.settings().maxPending());
            }
            if (results.contains(Append.FULL) || results.contains(Append.PARTLY_NOTED)) {
                throw new WriteBehindFullException(cache, site.settings().maxPending());
            }
        }
    }

    /**
     * Replaces the pending changes of the same keys, where there are any.
     *
     * @param recorded as of {@link #append}
     */
    void replace(Site site, Map<String, ? extends T> values, Consumer<List<String>> recorded) {
        Map<Integer, Boolean> overtaken = new HashMap<>();
        List<Map.Entry<String, byte[]>> changes = new ArrayList<>(values.size());
        values.forEach((key, value) -> {
            if (!overtaken.computeIfAbsent(Partition.numberOf(key(key)), number -> isOvertaken.test(site, number))) {
                // Without limits on number and size: it replaces another change, and the current policy does not limit
                // it.
                changes.add(Map.entry(key, json.write(value)));
            }
        });
        for (List<Map.Entry<String, byte[]>> batch : batches(changes)) {
            send(site, batch.stream().map(List::of).toList(), true, recorded);
        }
    }

    private static List<List<Map.Entry<String, byte[]>>> batches(List<Map.Entry<String, byte[]>> changes) {
        return BatchLimits.split(changes, change -> change.getValue().length);
    }

    /** Records groups of changes in one round trip. The keys of a group belong to one partition. */
    private static List<Append> send(
            Site site,
            List<List<Map.Entry<String, byte[]>>> groups,
            boolean replaces,
            Consumer<List<String>> recorded) {
        long most = replaces ? Long.MAX_VALUE : site.mostPerPartition();
        List<ScriptBatch.Call> calls = groups.stream()
                .map(group -> PartitionCalls.appendCall(
                        site.partitionOf(group.getFirst().getKey()), group, most, replaces))
                .toList();
        List<Append> results;
        try {
            results = PartitionCalls.append(site.redis(), calls);
        } catch (RedisUnavailableException e) {
            if (calls.size() > 1) {
                // The other calls may have succeeded.
                recorded.accept(groups.stream()
                        .flatMap(List::stream)
                        .map(Map.Entry::getKey)
                        .toList());
            }
            throw e;
        }
        List<String> keys = new ArrayList<>();
        for (int i = 0; i < groups.size(); i++) {
            if (results.get(i) == Append.NOTED || results.get(i) == Append.PARTLY_NOTED) {
                groups.get(i).forEach(change -> keys.add(change.getKey()));
            }
        }
        if (!keys.isEmpty()) {
            recorded.accept(keys);
        }
        return results;
    }

    private String key(String key) {
        KeyLength.check("cache", cache, key);
        return key;
    }

    private byte[] written(Site site, String key, T value) {
        byte[] written = json.write(value);
        long largest = site.policy().storage().maxValueSize();
        if (written.length > largest) {
            throw new IllegalArgumentException(
                    "the value of key \"" + Masks.text(key) + "\" for cache \"" + cache + "\" is "
                            + written.length + " bytes as JSON, but the maximum is " + largest
                            + "; make the value smaller or increase storage.maxValueSize");
        }
        return written;
    }
}
