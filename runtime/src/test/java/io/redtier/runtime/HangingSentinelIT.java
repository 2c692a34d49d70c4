package io.redtier.runtime;

import static io.redtier.runtime.testing.Documents.document;
import static io.redtier.runtime.testing.Documents.sentinel;
import static io.redtier.testredis.Waits.eventually;

import io.redtier.testredis.RedisServers;
import io.redtier.testredis.SlowLink;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisException;

/** The library knows one address for all sentinels, that of their Service, so it subscribes to only one of them. */
class HangingSentinelIT {
    @Test
    void writesReachThePrimaryOfAFailoverThatWasNotAnnounced() throws IOException {
        try (RedisServers servers = new RedisServers()) {
            RedisServers.Server primary = servers.primary();
            List<RedisServers.Server> sentinels = sentinelsWithReplica(servers, primary);
            RedisServers.Server hanging = sentinels.get(0);
            try (SlowLink service = new SlowLink(hanging.port(), Duration.ZERO);
                    Redtier redtier = Redtier.builder()
                            .document(document(sentinel(List.of(service.address())), Map.of()))
                            .build();
                    Jedis subscribed = hanging.connect();
                    Jedis responsive = sentinels.get(1).connect()) {
                Cache<String> products = redtier.cache("products", String.class);
                eventually().until(() -> products.put("42", "lamp"));
                eventually().until(subscribed::clientList, actual -> actual.contains(" sub=1 "));

                hanging.suspend();
                service.redirect(sentinels.get(1).port());
                eventually()
                        .ignoreExceptionsInstanceOf(JedisException.class)
                        .until(() -> responsive.sentinelFailover("shop"), "OK"::equals);
                primary.kill();

                eventually().until(() -> products.put("43", "chair"));
            } finally {
                hanging.kill();
            }
        }
    }

    private static List<RedisServers.Server> sentinelsWithReplica(RedisServers servers, RedisServers.Server primary) {
        servers.replicaOf(primary);
        return servers.sentinels("shop", primary, 1);
    }
}
