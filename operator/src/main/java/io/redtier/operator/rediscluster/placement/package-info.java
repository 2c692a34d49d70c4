/** Reports and corrects how pods are spread over Kubernetes nodes and zones. */
package io.redtier.operator.rediscluster.placement;
