package io.redtier.operator.rediscluster.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.redtier.operator.rediscluster.model.DirectiveNames;
import io.redtier.testredis.NeedsServers;
import io.redtier.testredis.ServerLine;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ThreadLocalRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisDataException;

/** What is known of directives, compared with each server as it comes. */
@NeedsServers
class DirectivesIT {

    @TempDir
    Path directory;

    private final String address = "127." + ThreadLocalRandom.current().nextInt(2, 60) + "."
            + ThreadLocalRandom.current().nextInt(1, 255) + ".9";
    private Process process;
    private Jedis redis;

    private void start(ServerLine server) throws IOException {
        process = new ProcessBuilder(server.program(), "--bind", address, "--save", "", "--dir", directory.toString())
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("log").toFile())
                .start();
        redis = await("Redis answers")
                .atMost(Duration.ofSeconds(60))
                .ignoreException(JedisConnectionException.class)
                .until(
                        () -> {
                            Jedis jedis = new Jedis(address, 6379);
                            jedis.ping();
                            return jedis;
                        },
                        jedis -> true);
    }

    @AfterEach
    void stop() {
        if (process != null) {
            process.destroyForcibly();
        }
    }

    @ParameterizedTest
    @EnumSource
    void theDefaultsAreThoseOfRedis(ServerLine server) throws IOException {
        start(server);
        Set<String> known = new TreeSet<>(Directives.known());
        if (server == ServerLine.VALKEY_9_1) {
            assertThat(redis.configGet("dynamic-hz")).isEmpty();
            known.remove("dynamic-hz");
        }
        assertThat(known).allSatisfy(name -> {
            String is = redis.configGet(name).get(name);
            redis.configSet(name, Directives.defaultOf(name).orElseThrow());
            assertThat(redis.configGet(name)).as(name).containsEntry(name, is);
        });
    }

    @ParameterizedTest
    @EnumSource
    void whatRedisRefusesToChangeIsKnown(ServerLine server) throws IOException {
        start(server);
        Set<String> refused = new TreeSet<>();
        for (Map.Entry<String, String> directive : redis.configGet("*").entrySet()) {
            try {
                redis.configSet(directive.getKey(), directive.getValue());
            } catch (JedisDataException e) {
                if (e.getMessage().contains("can't set immutable config")) {
                    refused.addAll(DirectiveNames.canonical(Map.of(directive.getKey(), ""))
                            .keySet());
                }
            }
        }
        refused.removeIf(name -> !RefusedDirectives.in(Map.of(name, "1")).isEmpty());

        assertThat(refused).isNotEmpty().isSubsetOf(Directives.AT_START);
    }
}
