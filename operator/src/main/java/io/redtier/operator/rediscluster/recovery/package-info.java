/** Implements {@code spec.autoRecovery}: decides when the operator grants an approval itself, and which one. */
package io.redtier.operator.rediscluster.recovery;
