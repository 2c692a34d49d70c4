/** Disconnects the clients of a former primary, so that they reconnect through the Service to the new primary. */
package io.redtier.operator.rediscluster.demotion;
