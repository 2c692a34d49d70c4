package io.redtier.operator.rediscluster.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.testredis.ServerLine;
import java.util.List;
import java.util.Map;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.StreamEntryID;
import redis.clients.jedis.params.SetParams;
import redis.clients.jedis.resps.StreamGroupInfo;

/** A value of every core data type, a function, and TTLs of keys and hash fields. */
final class EveryDataType {

    private EveryDataType() {}

    static void write(Jedis jedis, ServerLine server) {
        jedis.set("string", "value", SetParams.setParams().ex(7200));
        jedis.rpush("list", "a", "b");
        jedis.sadd("set", "a", "b");
        jedis.zadd("sorted", 1.5, "a");
        jedis.hset("hash", Map.of("lasting", "1", "expiring", "2"));
        jedis.pfadd("hyperloglog", "a", "b", "c");
        jedis.xadd("stream", new StreamEntryID(1, 1), Map.of("field", "value"));
        jedis.xgroupCreate("stream", "workers", new StreamEntryID(0, 0), false);
        jedis.functionLoad("#!lua name=own\nredis.register_function('seven', function() return 7 end)");
        if (hasFieldTtls(server)) {
            jedis.hexpire("hash", 7200, "expiring");
        }
    }

    static void assertPresent(Jedis jedis, ServerLine server) {
        assertThat(jedis.get("string")).isEqualTo("value");
        assertThat(jedis.ttl("string")).isBetween(1L, 7200L);
        assertThat(jedis.lrange("list", 0, -1)).containsExactly("a", "b");
        assertThat(jedis.smembers("set")).containsExactlyInAnyOrder("a", "b");
        assertThat(jedis.zscore("sorted", "a")).isEqualTo(1.5);
        assertThat(jedis.hgetAll("hash")).isEqualTo(Map.of("lasting", "1", "expiring", "2"));
        assertThat(jedis.pfcount("hyperloglog")).isEqualTo(3);
        assertThat(jedis.xlen("stream")).isEqualTo(1);
        assertThat(jedis.xinfoGroups("stream"))
                .extracting(StreamGroupInfo::getName)
                .containsExactly("workers");
        assertThat(jedis.fcall("seven", List.of(), List.of())).isEqualTo(7L);
        if (hasFieldTtls(server)) {
            assertThat(jedis.httl("hash", "lasting")).containsExactly(-1L);
            assertThat(jedis.httl("hash", "expiring").get(0)).isBetween(1L, 7200L);
        }
    }

    private static boolean hasFieldTtls(ServerLine server) {
        return server != ServerLine.REDIS_7_0 && server != ServerLine.VALKEY_8_0;
    }
}
