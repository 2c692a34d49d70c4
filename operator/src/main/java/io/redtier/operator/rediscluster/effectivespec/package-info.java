/**
 * Computes the spec that is in effect for one reconciliation: minor version upgrades, autoscaling and the maintenance
 * window. Code that overrides a field of the spec belongs here.
 */
package io.redtier.operator.rediscluster.effectivespec;
