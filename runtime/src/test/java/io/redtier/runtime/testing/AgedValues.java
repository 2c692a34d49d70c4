package io.redtier.runtime.testing;

import io.redtier.testredis.RedisServers;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.params.SetParams;

/** Makes cached values due for a refresh, without waiting. */
public final class AgedValues {
    private static final int EXPIRY_OFFSET = 9;
    private static final long LEFT_MILLIS = 300_000;

    private AgedValues() {}

    /** Leaves five minutes to the values of these keys, both in their stamps and in Redis. */
    public static void age(RedisServers.Server server, String cache, String... keys) {
        try (Jedis redis = server.connect()) {
            for (String key : keys) {
                for (byte[] name : redis.keys(("*:" + cache + ":{" + key + "}").getBytes(StandardCharsets.UTF_8))) {
                    byte[] stored = redis.get(name);
                    ByteBuffer.wrap(stored).putLong(EXPIRY_OFFSET, System.currentTimeMillis() + LEFT_MILLIS);
                    redis.set(name, stored, SetParams.setParams().px(LEFT_MILLIS));
                }
            }
        }
    }
}
