/** The additional operations of caches and rate limits that the sidecar and the request filters need. */
@org.jetbrains.annotations.ApiStatus.Internal
package io.redtier.runtime.proxy;
