/** Connections to Redis: the only package that uses Jedis. Internal; no API for applications. */
@org.jetbrains.annotations.ApiStatus.Internal
package io.redtier.runtime.redis;
