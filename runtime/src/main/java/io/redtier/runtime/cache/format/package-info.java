/** The stored formats of cache entries (dev/stored-formats.md), and their codecs. */
@org.jetbrains.annotations.ApiStatus.Internal
@org.jspecify.annotations.NullMarked
package io.redtier.runtime.cache.format;
