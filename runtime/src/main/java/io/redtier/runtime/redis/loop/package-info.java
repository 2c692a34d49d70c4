/** Calls Redis from an event loop without blocking it. */
@org.jetbrains.annotations.ApiStatus.Internal
@org.jspecify.annotations.NullMarked
package io.redtier.runtime.redis.loop;
