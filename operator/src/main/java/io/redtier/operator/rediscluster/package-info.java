/** Reconciles RedisClusters: the reconciler lists the steps, which pass their results on in a {@code Reconciliation}. */
package io.redtier.operator.rediscluster;
