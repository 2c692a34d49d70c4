/** Loads one key that is missing, stale or due for a refresh: its turn, its lease and its end. */
@org.jetbrains.annotations.ApiStatus.Internal
@org.jspecify.annotations.NullMarked
package io.redtier.runtime.cache.fill;
