/** Reads and caches the reports that running libraries and sidecars write to Redis. */
package io.redtier.operator.policy.instances;
