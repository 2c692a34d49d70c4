/**
 * Access from outside Kubernetes: the Redis gateway, its Kubernetes objects, and the condition that reports on them.
 */
package io.redtier.operator.rediscluster.externalaccess;
