package io.redtier.runtime.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.redtier.runtime.testing.OneRedis;
import java.time.Duration;
import org.apache.commons.pool2.impl.DefaultPooledObject;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import redis.clients.jedis.Connection;
import redis.clients.jedis.ConnectionPool;
import redis.clients.jedis.ConnectionPoolConfig;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.params.ClientKillParams;

class IdleEvictionIT {
    @RegisterExtension
    static final OneRedis REDIS = new OneRedis();

    @Test
    void aPoolInUseClosesItsSpareConnections() {
        ConnectionPoolConfig config = new ConnectionPoolConfig();
        new IdleEviction(Duration.ofMillis(400)).applyTo(config);
        HostAndPort address = HostAndPort.from(REDIS.server().address());
        try (ConnectionPool pool =
                new ConnectionPool(address, DefaultJedisClientConfig.builder().build(), config)) {
            pool.addObjects(8);

            // The pool's default eviction first runs after 30 s.
            await().pollInterval(Duration.ofMillis(10))
                    .atMost(Duration.ofSeconds(25))
                    .until(() -> {
                        pool.getResource().close();
                        return pool.getNumIdle() == 1;
                    });
        }
    }

    @Test
    void pingsAfter20SecondsAndClosesAfter40() {
        try (Jedis idle = REDIS.server().connect();
                Jedis admin = REDIS.server().connect()) {
            assertThat(evicts(idle, 22)).isFalse();
            assertThat(evicts(idle, 39)).isFalse();
            assertThat(evicts(idle, 40)).isTrue();

            admin.clientKill(new ClientKillParams().id(Long.toString(idle.clientId())));
            assertThat(evicts(idle, 19)).isFalse();
            assertThat(evicts(idle, 22)).isTrue();
        }
    }

    private static boolean evicts(Jedis client, int idleSeconds) {
        DefaultPooledObject<Connection> pooled = new DefaultPooledObject<>(client.getConnection()) {
            @Override
            public Duration getIdleDuration() {
                return Duration.ofSeconds(idleSeconds);
            }
        };
        return new IdleEviction(IdleEviction.MAX_IDLE).evict(null, pooled, 1);
    }
}
