package io.redtier.operator.usage.eviction;

import io.redtier.operator.usage.eviction.CacheSizes.Size;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import redis.clients.jedis.params.ScanParams;
import redis.clients.jedis.resps.ScanResult;

/**
 * Finds the caches of one primary that are too small to be evicted. Uses a separate scan, because one sample of eviction
 * may have no key of a cache with large values. Not thread-safe.
 */
final class SmallCaches {

    private static final int SCANS = 10;
    private static final int KEYS_PER_SCAN = 1000;
    private static final long VALID_MILLIS = 10_000;
    /** A flood changes the sizes in less time than that. */
    private static final double VALID_FOR_FREED_SHARE = 0.05;

    private final EvictionCommands commands;
    private byte[] cursor = ScanParams.SCAN_POINTER_START_BINARY;
    private Set<EvictableCache> small = Set.of();
    private double dilution = 1;
    private long measuredAt;
    private long validForBytes;

    SmallCaches(EvictionCommands commands) {
        this.commands = commands;
    }

    boolean contains(EvictableCache cache) {
        return small.contains(cache);
    }

    /** Returns the count for a scan that finds about this many keys outside the small caches. */
    int scanCount(int wanted) {
        return (int) Math.min(KEYS_PER_SCAN, wanted * dilution);
    }

    /** Measures the caches if the last result is outdated, and returns whether it did. */
    boolean update(ValueKeys keys, Headroom headroom) {
        if (validForBytes > 0 && headroom.millis() - measuredAt < VALID_MILLIS) {
            return false;
        }
        CacheSizes sizes = keys.caches().size() > 1 ? measure(keys) : new CacheSizes(Map.of(), 0);
        small = new HashSet<>(sizes.small());
        if (!sizes.caches().isEmpty()) {
            // A cache that the scan has missed has few keys, and is measured when a later scan finds it.
            keys.caches().stream()
                    .filter(cache -> !sizes.caches().containsKey(cache))
                    .forEach(small::add);
        }
        dilution = sizes.dilution();
        measuredAt = headroom.millis();
        validForBytes = (long) (VALID_FOR_FREED_SHARE * headroom.usedBytes());
        return true;
    }

    void freed(long bytes) {
        validForBytes -= bytes;
    }

    /** Makes the next update measure again, and returns whether any cache was small. */
    boolean expire() {
        validForBytes = 0;
        return !small.isEmpty();
    }

    /** Lets eviction take from all caches until the next measurement. */
    void clear() {
        small = Set.of();
        dilution = 1;
    }

    private CacheSizes measure(ValueKeys keys) {
        Map<EvictableCache, Size> sizes = new HashMap<>();
        long scanned = 0;
        boolean fromStart = Arrays.equals(cursor, ScanParams.SCAN_POINTER_START_BINARY);
        for (int i = 0; i < SCANS; i++) {
            ScanResult<byte[]> found = commands.scan(cursor, KEYS_PER_SCAN);
            cursor = found.getCursorAsBytes();
            scanned += found.getResult().size();
            commands.measure(found.getResult(), keys).forEach((cache, size) -> sizes.merge(cache, size, Size::plus));
            if (found.isCompleteIteration() && fromStart) {
                break;
            }
            fromStart |= found.isCompleteIteration();
        }
        return new CacheSizes(sizes, scanned);
    }
}
