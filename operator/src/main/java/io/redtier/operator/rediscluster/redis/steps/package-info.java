/**
 * Sends the Redis commands that carry out the steps of a plan: replication changes, switchovers and slot migrations.
 * Every step can be repeated.
 */
package io.redtier.operator.rediscluster.redis.steps;
