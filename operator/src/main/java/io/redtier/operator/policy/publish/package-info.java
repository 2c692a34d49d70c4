/**
 * Writes what a workload needs for its policies: the binding Secret, the ACL users, the ConfigMap and the policy
 * document.
 */
package io.redtier.operator.policy.publish;
