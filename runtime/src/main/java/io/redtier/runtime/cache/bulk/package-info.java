/** Reads, loads and writes many keys in batches. */
@org.jetbrains.annotations.ApiStatus.Internal
@org.jspecify.annotations.NullMarked
package io.redtier.runtime.cache.bulk;
