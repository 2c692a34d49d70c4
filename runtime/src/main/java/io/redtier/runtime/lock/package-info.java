/** Distributed locks with leases and fencing tokens. Internal; the API is {@link io.redtier.runtime.Lock}. */
@org.jetbrains.annotations.ApiStatus.Internal
package io.redtier.runtime.lock;
