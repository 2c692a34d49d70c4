/** The gateway: leads clients outside Kubernetes to the nodes that sentinels and a Redis Cluster name. */
package io.redtier.redisgateway;
