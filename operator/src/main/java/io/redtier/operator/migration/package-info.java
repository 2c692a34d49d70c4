/**
 * What the operator learns from and does to the source of a RedisCluster: the checks before the copy, the comparison of
 * the data, the cut-over, and the watch for writes afterwards. {@link io.redtier.operator.migration.Migration} is the
 * entry point.
 */
package io.redtier.operator.migration;
