/** Remembers the invalidations that Redis has not confirmed, and repeats them. */
@org.jetbrains.annotations.ApiStatus.Internal
package io.redtier.runtime.invalidation;
