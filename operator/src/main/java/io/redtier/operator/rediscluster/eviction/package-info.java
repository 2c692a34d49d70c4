/** What a change costs a cache: the keys that Redis evicts or that a restart loses, and the changes that need an approval. */
package io.redtier.operator.rediscluster.eviction;
