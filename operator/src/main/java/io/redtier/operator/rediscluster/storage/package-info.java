/**
 * Manages the PersistentVolumeClaims of a RedisCluster: StorageClass checks, expansion, and the annotations that record
 * what a volume holds.
 */
package io.redtier.operator.rediscluster.storage;
