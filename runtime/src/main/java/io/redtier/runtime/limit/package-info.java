/** Rate limits. Internal; the API is {@link io.redtier.runtime.RateLimiter}. */
@org.jetbrains.annotations.ApiStatus.Internal
package io.redtier.runtime.limit;
