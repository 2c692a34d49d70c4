/**
 * Labels and annotations that other systems read: those of {@code spec.commonMetadata}, of service meshes and of the
 * Cluster Autoscaler.
 */
package io.redtier.operator.rediscluster.metadata;
