package io.redtier.runtime.recording.format;

import java.util.List;

/**
 * What one instance has recorded of one cache.
 *
 * @param threshold the events are those of all keys whose hash is at most this
 * @param loads     the exact number of cached loads, of all keys
 * @param totals    in the order of time
 */
public record CacheSample(String name, long threshold, long loads, List<Totals> totals, List<CacheEvent> events) {
    /** Exact counts for all keys, from the start of the recording until {@code micros}. */
    public record Totals(long micros, long reads, long hits, long uncached) {}
}
