package io.redtier.runtime.cache;

/**
 * What a process knew about invalidations before it obtained a value. Later invalidations apply to the value.
 *
 * @param generation  of the cache, see {@link Generations}
 * @param tagPosition in the tag log; 0 in a cache without tags
 */
public record CacheVersion(long generation, long tagPosition) {}
