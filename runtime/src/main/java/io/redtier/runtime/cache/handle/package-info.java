/** The caches that applications, frameworks and the sidecar call. */
@org.jetbrains.annotations.ApiStatus.Internal
@org.jspecify.annotations.NullMarked
package io.redtier.runtime.cache.handle;
