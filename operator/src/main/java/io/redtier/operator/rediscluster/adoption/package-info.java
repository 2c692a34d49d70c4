/** Adopts the objects that an earlier RedisCluster of the same name left without an owner, or that were restored. */
package io.redtier.operator.rediscluster.adoption;
