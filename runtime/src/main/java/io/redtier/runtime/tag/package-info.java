/** Tags of cached values: the log of their invalidations in Redis and in each instance. */
package io.redtier.runtime.tag;
