package io.redtier.operator.usage.eviction;

/** What may be evicted from one Redis at this moment. Implementations are thread-safe and do not block. */
public interface EvictionScope {

    /** Returns the share of {@code maxmemory} that caches leave free. */
    int reservePercent();

    ValueKeys keys();

    /** Returns whether a cache is still evictable. Called between the inspection of a value and its deletion. */
    boolean allows(EvictableCache cache);

    /** Counts a deleted value. */
    void evicted(EvictableCache cache);
}
