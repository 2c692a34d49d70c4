package io.redtier.operator.rediscluster.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.redtier.operator.rediscluster.redis.FullNodes.Full;
import io.redtier.testredis.RedisProcess;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.params.SetParams;

/** Whether a real Redis with a volatile eviction policy counts as full. */
class VolatileMemoryIT {

    @Test
    void isFullOnlyWhileItRejectsWrites(@TempDir Path directory) {
        try (RedisProcess redis = RedisProcess.withPassword(directory, "secret");
                Jedis jedis = redis.connect()) {
            jedis.configSet(Map.of("maxmemory-policy", "volatile-lru", "maxmemory", "4mb"));
            Full full = Full.NOT;
            for (int i = 0; i < 1000; i++) {
                jedis.set(
                        "value:" + i, "x".repeat(10_000), SetParams.setParams().ex(3600));
                full = full.after(Info.parse(jedis.info()));
                assertThat(full.memory()).isFalse();
            }
            assertThat(Info.parse(jedis.info()).number("evicted_keys")).isPositive();

            jedis.configSet("maxmemory-eviction-tenacity", "100");
            jedis.setrange("permanent", 5_000_000, "x");
            assertThatThrownBy(() -> jedis.set("key", "value")).hasMessageStartingWith("OOM");
            full = full.after(Info.parse(jedis.info()));
            assertThat(full.memory()).isTrue();

            jedis.del("permanent");
            assertThat(full.after(Info.parse(jedis.info())).memory()).isFalse();
        }
    }
}
