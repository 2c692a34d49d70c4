/** Creates, updates and deletes the Kubernetes objects of the rate limit service that gateways call. */
package io.redtier.operator.policy.ratelimitservice;
