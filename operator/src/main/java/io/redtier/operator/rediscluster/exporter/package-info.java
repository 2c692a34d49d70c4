/** The Prometheus exporters of a RedisCluster: their StatefulSet, PodMonitor and condition. */
package io.redtier.operator.rediscluster.exporter;
