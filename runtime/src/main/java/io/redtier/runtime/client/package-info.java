/** Builds the caches, locks and queues that {@link io.redtier.runtime.Redtier} gives to apps. */
@org.jetbrains.annotations.ApiStatus.Internal
package io.redtier.runtime.client;
