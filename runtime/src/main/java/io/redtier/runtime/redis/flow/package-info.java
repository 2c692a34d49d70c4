/** Estimates and limits for the traffic to a Redis node: latency, sizes of replies, and deadlines. */
@org.jetbrains.annotations.ApiStatus.Internal
package io.redtier.runtime.redis.flow;
