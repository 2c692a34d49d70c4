/**
 * Samples each Redis that policies use, decides which caches are evictable, and shows the estimates and budgets in the
 * statuses of the policies.
 */
package io.redtier.operator.policy.usage;
