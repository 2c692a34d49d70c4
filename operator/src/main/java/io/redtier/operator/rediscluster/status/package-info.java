/**
 * Builds and writes the status, Events and metrics of a RedisCluster. A condition of a single feature belongs to the
 * package of that feature.
 */
package io.redtier.operator.rediscluster.status;
