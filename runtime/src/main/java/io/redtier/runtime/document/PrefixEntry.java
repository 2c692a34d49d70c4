package io.redtier.runtime.document;

/**
 * The key prefix of a CachePolicy that has no caches, locks or queues.
 *
 * @param cluster the Redis, as {@link PolicyDocument#clusters} names it
 * @param keyPrefix the start of the keys and channels that the workload can use
 */
public record PrefixEntry(String cluster, String keyPrefix) {}
