package io.redtier.operator.rediscluster.config;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.compiler.directives.DirectiveNames;
import io.redtier.compiler.directives.RefusedDirectives;
import io.redtier.testredis.NeedsServers;
import io.redtier.testredis.ServerLine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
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
        start(server, Map.of());
    }

    private void start(ServerLine server, Map<String, String> directives) throws IOException {
        Path file = Files.writeString(directory.resolve("redis.conf"), ConfigFile.lines(directives));
        process = new ProcessBuilder(
                        server.program(),
                        file.toString(),
                        "--bind",
                        address,
                        "--save",
                        "",
                        "--dir",
                        directory.toString())
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("log").toFile())
                .start();
        redis = eventually("Redis answers")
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
        boolean valkey = redis.info("server").contains("valkey_version");
        Map<String, String> defaults = new TreeMap<>(redis.configGet("*"));
        defaults.keySet().retainAll(DirectiveNames.canonical(defaults).keySet());
        defaults.keySet().removeAll(Directives.AT_START);
        defaults.keySet()
                .removeIf(name -> !Directives.hasKnownDefault(name)
                        && !RefusedDirectives.in(Map.of(name, "1")).isEmpty());
        // Only a server that was built with RDMA can set it.
        defaults.remove("rdma-bind");

        assertThat(defaults).hasSizeGreaterThan(90).allSatisfy((name, value) -> {
            assertThat(Directives.defaultOf(name, valkey)).as(name).isPresent();
            redis.configSet(name, Directives.defaultOf(name, valkey).orElseThrow());
            assertThat(redis.configGet(name)).as(name).containsEntry(name, value);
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

    @ParameterizedTest
    @EnumSource
    void theOperatorsDefaultsApplyAtStartAndWhileRunning(ServerLine server) throws IOException {
        String name = ReplicationBuffers.OUTPUT_LIMIT;
        DefaultDirectives defaults =
                new DefaultDirectives(new ReplicationBuffers(10L << 30, 5L << 30), Optional.empty());

        start(server, defaults.addTo(Map.of(name, "pubsub 9 8 7")));
        assertThat(redis.configGet(name).get(name)).endsWith(" 5368709120 0 0 pubsub 9 8 7");

        redis.configSet(defaults.addTo(Map.of()));
        assertThat(redis.configGet(name).get(name)).endsWith(" 5368709120 0 0 pubsub 33554432 8388608 60");
    }
}
