/** Tags of cached values: the log of their invalidations in Redis and in each instance. */
@org.jetbrains.annotations.ApiStatus.Internal
package io.redtier.runtime.tag;
