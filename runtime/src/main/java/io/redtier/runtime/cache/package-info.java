/** The caching strategies. Internal; the API is {@link io.redtier.runtime.Cache}. */
@org.jetbrains.annotations.ApiStatus.Internal
package io.redtier.runtime.cache;
