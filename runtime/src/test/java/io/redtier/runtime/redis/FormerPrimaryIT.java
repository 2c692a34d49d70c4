package io.redtier.runtime.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.redtier.runtime.redis.dispatch.NodeCalls;
import io.redtier.runtime.redis.dispatch.Traffic;
import io.redtier.runtime.redis.health.CallFailedException;
import io.redtier.runtime.redis.health.Failure.Delivery;
import io.redtier.runtime.redis.settings.ConnectionSettings;
import io.redtier.testredis.RedisServers;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.Jedis;

class FormerPrimaryIT {
    @Test
    void getsNoCommandThatCannotBeRepeated() throws IOException {
        ConnectionSettings settings = new ConnectionSettings(Path.of("none"), Duration.ofSeconds(10), 1, true);
        try (RedisServers servers = new RedisServers();
                Jedis replica = servers.replicaOf(servers.primary()).connect()) {
            NodeCalls calls = new NodeCalls(replica::getConnection, settings, false);

            assertThatThrownBy(() -> calls.borrow(Traffic.AWAITED))
                    .isInstanceOfSatisfying(
                            CallFailedException.class,
                            e -> assertThat(e.failure().delivery()).isEqualTo(Delivery.NOT_SENT))
                    .hasMessageStartingWith("READONLY");
        }
    }
}
