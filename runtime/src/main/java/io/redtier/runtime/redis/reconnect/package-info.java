/** The rules for reconnects, and for what an outage logs. */
@org.jetbrains.annotations.ApiStatus.Internal
@org.jspecify.annotations.NullMarked
package io.redtier.runtime.redis.reconnect;
