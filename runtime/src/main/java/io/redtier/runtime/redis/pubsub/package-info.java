/** Subscriptions to channels that outlast the loss of a connection. */
@org.jetbrains.annotations.ApiStatus.Internal
package io.redtier.runtime.redis.pubsub;
