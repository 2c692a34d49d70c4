/**
 * Deletes cold cached values before a Redis with {@code noeviction} reaches its reserve. Knows no policies; the package
 * {@code policy.usage} decides which caches are evictable.
 */
package io.redtier.operator.usage.eviction;
