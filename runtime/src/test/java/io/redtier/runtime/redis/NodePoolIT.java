package io.redtier.runtime.redis;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.testredis.RedisServers;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.Connection;
import redis.clients.jedis.ConnectionPoolConfig;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.JedisClientConfig;

class NodePoolIT {
    @Test
    void aFailedCallDoesNotWaitForItsNodeAgain() throws IOException {
        JedisClientConfig config =
                DefaultJedisClientConfig.builder().resp2().timeoutMillis(20_000).build();
        try (RedisServers servers = new RedisServers();
                NodePool pool = new NodePool(
                        HostAndPort.from(servers.primary().address()), config, new ConnectionPoolConfig())) {
            Connection broken = pool.getConnection();
            broken.setBroken();
            broken.close();

            assertThat(pool.getCreatedCount()).as("connections").isOne();
            assertThat(broken.isConnected()).isFalse();
            assertThat(broken.getSoTimeout())
                    .as("the wait of a TLS socket's close")
                    .isOne();
        }
    }
}
