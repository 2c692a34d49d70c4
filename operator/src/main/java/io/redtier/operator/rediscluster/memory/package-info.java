/** What the operator remembers about each RedisCluster between reconciliations. Nothing here survives a restart. */
package io.redtier.operator.rediscluster.memory;
