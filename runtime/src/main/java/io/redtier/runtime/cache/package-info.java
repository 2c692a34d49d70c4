/** What all calls of a cache share: its current policy, its commands in Redis and its meters. The API is {@link io.redtier.runtime.Cache}. */
@org.jetbrains.annotations.ApiStatus.Internal
package io.redtier.runtime.cache;
