/** Minor versions of Redis that RedisClusters get by themselves. */
package io.redtier.operator.rediscluster.upgrade;
