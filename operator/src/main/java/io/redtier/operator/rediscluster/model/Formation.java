package io.redtier.operator.rediscluster.model;

import io.redtier.crds.conditions.RedisClusterConditions.Ready;
import io.redtier.crds.rediscluster.RedisClusterStatus;

/** The first start of a RedisCluster. Pure. */
public final class Formation {

    private Formation() {}

    /** Returns whether the RedisCluster has never been complete. */
    public static boolean isUnderWay(RedisClusterStatus status) {
        return Ready.TYPE
                .findIn(status.getConditions())
                .map(Ready.FORMING::matches)
                .orElse(true);
    }
}
