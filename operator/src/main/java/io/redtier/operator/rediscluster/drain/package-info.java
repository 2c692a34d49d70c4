/** Lets node drains continue while a Redis pod cannot return, with temporary PodDisruptionBudgets. */
package io.redtier.operator.rediscluster.drain;
