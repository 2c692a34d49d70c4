package io.redtier.runtime.redis;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.runtime.redis.reconnect.OutageLog;
import io.redtier.testredis.RedisServers;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import redis.clients.jedis.ConnectionPoolConfig;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.JedisClientConfig;

class IdleSentinelsIT {
    @Test
    @Timeout(180)
    void aSilentSentinelIsNotLoggedButALostOneIs() throws IOException {
        JedisClientConfig config = DefaultJedisClientConfig.builder()
                .resp2()
                .timeoutMillis(20_000)
                .blockingSocketTimeoutMillis(200)
                .build();
        ByteArrayOutputStream log = new ByteArrayOutputStream();
        PrintStream stderr = System.err;
        try (RedisServers servers = new RedisServers()) {
            RedisServers.Server primary = servers.primary();
            RedisServers.Server sentinel = servers.sentinels("shop", primary, 0).get(0);
            String lost = "sentinel " + sentinel.address() + " of shop is unavailable";
            System.setErr(new PrintStream(log, true, StandardCharsets.UTF_8));
            try (SentinelConnections connections = new SentinelConnections(
                    "shop",
                    config,
                    new ConnectionPoolConfig(),
                    Set.of(HostAndPort.from(sentinel.address())),
                    config,
                    new OutageLog("shop", System::nanoTime))) {
                Set<String> subscribers = new HashSet<>();
                eventually("the subscription is renewed twice").until(() -> {
                    try (Jedis redis = sentinel.connect()) {
                        redis.clientList()
                                .lines()
                                .filter(client -> client.contains(" sub=1 "))
                                .forEach(client -> subscribers.add(client.substring(0, client.indexOf(' '))));
                    }
                    return subscribers.size() >= 3;
                });
                assertThat(log.toString(StandardCharsets.UTF_8)).doesNotContain(lost);
                assertThat(connections.primary()).hasToString(primary.address());

                sentinel.kill();
                eventually("the loss is logged")
                        .until(() -> log.toString(StandardCharsets.UTF_8), actual -> actual.contains(lost));
            }
        } finally {
            System.setErr(stderr);
        }
    }
}
