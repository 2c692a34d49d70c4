/** Cached values in the memory of this process. */
@org.jetbrains.annotations.ApiStatus.Internal
package io.redtier.runtime.cache.near;
