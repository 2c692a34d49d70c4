package io.redtier.runtime.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.redtier.runtime.RedisUnavailableException;
import io.redtier.runtime.redis.RedisConnection.Repeat;
import io.redtier.runtime.redis.dispatch.BulkCall;
import io.redtier.runtime.redis.settings.ConnectionSettings;
import io.redtier.runtime.testing.Documents;
import io.redtier.testredis.RedisServers;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.BuilderFactory;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.CommandObject;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Protocol.Command;

/** A rejection does not repeat the writes that have run before it. */
class WritesRunOnceIT {
    private final RedisServers servers = new RedisServers();
    private final RedisServers.Server server = servers.primary();
    private final Jedis admin = server.connect();
    private final RedisConnection redis = new RedisConnection(
            "shop",
            Documents.standalone(server.address()),
            new ConnectionSettings(Path.of("none"), Duration.ofMinutes(1), 4, true),
            new SimpleMeterRegistry());

    @AfterEach
    void stop() throws IOException {
        admin.close();
        redis.close();
        servers.close();
    }

    @Test
    void aPrimaryIsDemotedWithinAPipeline() {
        CommandObject<Object> increment = command(Command.INCR, "counter");
        BulkCall bulk = new BulkCall(List.of(increment, command(Command.REPLICAOF, "127.0.0.1", "0"), increment));

        assertThatThrownBy(() -> redis.call(
                        client -> {
                            admin.replicaofNoOne();
                            return client.executeCommand(bulk);
                        },
                        Repeat.UNSAFE))
                .hasMessageContaining("READONLY")
                .satisfies(e -> assertThat(admin.get("counter")).isEqualTo("1"))
                .matches(e -> RedisConnection.mayHaveRun((RedisUnavailableException) e));
    }

    @Test
    void theErrorOfAScriptQuotesAnErrorCode() {
        String script = "redis.call('INCR', KEYS[1]) return redis.error_reply('ERR no job LOADING')";

        assertThatThrownBy(() -> redis.call(client -> client.eval(script, 1, "counter"), Repeat.UNSAFE))
                .hasMessageContaining("no job");

        assertThat(admin.get("counter")).isEqualTo("1");
    }

    private static CommandObject<Object> command(Command name, Object... arguments) {
        return new CommandObject<>(new CommandArguments(name).addObjects(arguments), BuilderFactory.RAW_OBJECT);
    }
}
