/**
 * Executes plans and live configuration changes, and reacts to sentinel events. It decides when a step may run; the
 * Redis commands are in the package {@code redis.steps}.
 */
package io.redtier.operator.rediscluster.execution;
