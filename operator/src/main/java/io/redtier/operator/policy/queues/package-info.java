/** Reports the backlogs of queues and write-behind caches, and carries out requests about dead letters. */
package io.redtier.operator.policy.queues;
