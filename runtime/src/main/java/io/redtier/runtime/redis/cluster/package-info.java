/** Cluster mode: the slot map, its nodes, and redirections. */
@org.jetbrains.annotations.ApiStatus.Internal
@org.jspecify.annotations.NullMarked
package io.redtier.runtime.redis.cluster;
