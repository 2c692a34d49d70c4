/**
 * In-place resizing: gives running Redis pods the CPU and memory of a new pod template, so that the rolling update does not
 * have to replace them.
 */
package io.redtier.operator.rediscluster.resize;
