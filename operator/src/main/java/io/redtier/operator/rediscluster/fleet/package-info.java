/** Limits how many RedisClusters roll simultaneously for a change that the operator causes. */
package io.redtier.operator.rediscluster.fleet;
