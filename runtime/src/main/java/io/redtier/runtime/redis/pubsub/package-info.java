/** Subscriptions to channels that outlast the loss of a connection. */
@org.jetbrains.annotations.ApiStatus.Internal
@org.jspecify.annotations.NullMarked
package io.redtier.runtime.redis.pubsub;
