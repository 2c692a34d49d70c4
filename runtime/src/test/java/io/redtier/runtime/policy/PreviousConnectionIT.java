package io.redtier.runtime.policy;

import static io.redtier.runtime.testing.Documents.CLUSTER;
import static io.redtier.runtime.testing.Documents.standalone;
import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.redtier.runtime.policy.InstanceHeartbeat.PreviousConnection;
import io.redtier.runtime.redis.RedisConnection;
import io.redtier.runtime.redis.settings.ConnectionSettings;
import io.redtier.runtime.testing.OneRedis;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import redis.clients.jedis.Jedis;

class PreviousConnectionIT {
    private static final String KEY = "catalog:{shop/deployment/catalog}:redis-id";

    @RegisterExtension
    static final OneRedis REDIS = new OneRedis();

    private static RedisConnection connection() {
        return new RedisConnection(
                CLUSTER,
                standalone(REDIS.server().address()),
                new ConnectionSettings(Path.of("none"), Duration.ofSeconds(10), 4, true),
                new SimpleMeterRegistry());
    }

    @Test
    void callsGoThroughTheNextConnectionToTheSameRedis() {
        try (RedisConnection before = connection();
                RedisConnection next = connection();
                Jedis redis = REDIS.server().connect()) {
            redis.set(KEY, "1");
            before.retire();
            new PreviousConnection(before, KEY, "1").handOverTo(next);
            assertThat(before.current()).isSameAs(next);
        }
    }

    @Test
    void aRedisThatKeepsTheFormerKeysFromUsIsTakenForAnother() {
        try (RedisConnection before = connection();
                RedisConnection next = connection();
                Jedis redis = REDIS.server().connect()) {
            redis.aclSetUser("default", "resetkeys", "~shop:*");
            try {
                before.retire();
                new PreviousConnection(before, KEY, "1").handOverTo(next);
                assertThat(before.current()).isSameAs(before);
            } finally {
                redis.aclSetUser("default", "allkeys");
            }
        }
    }
}
