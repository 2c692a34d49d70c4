package io.redtier.operator.usage.eviction;

import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The evictable caches among a random part of a primary's keys. Immutable.
 *
 * @param scannedKeys the number of these keys, including those of no cache
 */
record CacheSizes(Map<EvictableCache, Size> caches, long scannedKeys) {

    /** The share of the cached bytes that small caches may keep, and thus the most that other caches lose to them. */
    private static final double SMALL_SHARE = 0.2;

    record Size(long keys, long bytes) {
        Size plus(Size other) {
            return new Size(keys + other.keys, bytes + other.bytes);
        }
    }

    /** Returns the smallest caches that together hold at most a fifth of the bytes. The largest is never among them. */
    Set<EvictableCache> small() {
        double room =
                SMALL_SHARE * caches.values().stream().mapToLong(Size::bytes).sum();
        List<EvictableCache> smallestFirst = caches.keySet().stream()
                .sorted(Comparator.comparingLong(cache -> caches.get(cache).bytes()))
                .toList();
        Set<EvictableCache> small = new HashSet<>();
        for (EvictableCache cache : smallestFirst) {
            room -= caches.get(cache).bytes();
            if (room <= 0) {
                break;
            }
            small.add(cache);
        }
        return small;
    }

    /** Returns how many keys a scan passes for each key that belongs to no small cache. */
    double dilution() {
        long smallKeys =
                small().stream().mapToLong(cache -> caches.get(cache).keys()).sum();
        return smallKeys == 0 ? 1 : (double) scannedKeys / (scannedKeys - smallKeys);
    }
}
