/** Signs policy documents and keeps them in Redis. Only this package of the policy controllers connects to Redis. */
package io.redtier.operator.policy.redis;
