package io.redtier.crds.rediscluster;

/** The product that the pods of a RedisCluster run. */
public enum Server {
    Redis,
    Valkey
}
