/** The change of a running RedisCluster from Standalone to Sentinel mode. */
package io.redtier.operator.rediscluster.conversion;
