/** What the failure of a call means, and what the failures of a Redis node say about its health. */
@org.jetbrains.annotations.ApiStatus.Internal
@org.jspecify.annotations.NullMarked
package io.redtier.runtime.redis.health;
