package io.redtier.operator.policy.redis;

import java.util.regex.Pattern;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.exceptions.JedisException;

/** Tells the failures of a whole Redis node from those that concern one workload's keys or user. Pure. */
final class RedisFailures {

    /** These replies quote nothing from the command, so every tenant may see them. */
    private static final Pattern OF_NODE = Pattern.compile(
            "(LOADING|BUSY|READONLY|NOAUTH|WRONGPASS|OOM|MISCONF|NOREPLICAS|CLUSTERDOWN|MASTERDOWN|ERR max number)\\b");

    private RedisFailures() {}

    /** Returns whether the same call would fail for every workload. */
    static boolean affectsAll(JedisException failure) {
        return !(failure instanceof JedisDataException)
                || OF_NODE.matcher(String.valueOf(failure.getMessage())).lookingAt();
    }
}
