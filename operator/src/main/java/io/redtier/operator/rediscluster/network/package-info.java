/** How clients reach a RedisCluster: the user's settings for its Services, and reads that stay in the client's zone. */
package io.redtier.operator.rediscluster.network;
