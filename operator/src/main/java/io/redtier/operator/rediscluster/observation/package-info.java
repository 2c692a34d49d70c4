/**
 * Observes a RedisCluster (its spec, pods, Redis nodes and sentinels) and holds the results as immutable values for the
 * later steps.
 */
package io.redtier.operator.rediscluster.observation;
