/** The settings and credentials of connections to Redis. */
@org.jetbrains.annotations.ApiStatus.Internal
package io.redtier.runtime.redis.settings;
