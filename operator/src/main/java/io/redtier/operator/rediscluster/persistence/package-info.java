/**
 * Adds persistence to a running RedisCluster. The rolling update replaces the pods; this package replaces their
 * StatefulSet, stands in for its controller, and reports the progress.
 */
@NullMarked
package io.redtier.operator.rediscluster.persistence;

import org.jspecify.annotations.NullMarked;
