/**
 * Estimates who uses the memory of a Redis by sampling its keys, and derives budgets, advice, statuses and metrics from
 * the estimates. Knows neither policies nor the nodes of a RedisCluster; the package {@code policy.usage} supplies both.
 */
package io.redtier.operator.usage;
