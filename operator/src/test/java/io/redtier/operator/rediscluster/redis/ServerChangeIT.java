package io.redtier.operator.rediscluster.redis;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.rediscluster.RedisClusterStatus;
import io.redtier.crds.rediscluster.Server;
import io.redtier.operator.rediscluster.Specs;
import io.redtier.testredis.NeedsServers;
import io.redtier.testredis.ServerLine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisException;

/** The start scripts keep a server from taking over data of which it would silently lose a part. */
class ServerChangeIT {

    private static final String POD = "shop-0";

    /** A write as Valkey 8.1 and Redis 8.4 can log it. Earlier versions reply with an error, and continue loading. */
    private static final String CONDITIONAL_SET =
            "*5\r\n$3\r\nSET\r\n$5\r\norder\r\n$4\r\npaid\r\n$4\r\nIFEQ\r\n$4\r\nopen\r\n";

    @TempDir
    Path directory;

    @ParameterizedTest
    @CsvSource({
        "false, Valkey, 8.1.1,  REDIS_7_0,  false",
        "true,  Valkey, 9.1.2,  REDIS_7_0,  false",
        "false, Redis,  7.4.2,  VALKEY_8_0, false",
        "false, Redis,  7.2.11, VALKEY_8_0, true",
        "true,  Valkey, 8.1.1,  VALKEY_8_0, true",
        "false, Redis,  8.8.0,  REDIS_7_0,  true"
    })
    @NeedsServers
    void aPodStartsOnlyWithAProductThatCanReplicateThePrimary(
            boolean sharded, Server primary, String version, ServerLine image, boolean starts) throws IOException {
        RedisCluster cluster = withoutPassword(sharded ? Specs.sharded() : Specs.sentinel());
        cluster.setStatus(new RedisClusterStatus());
        cluster.getStatus().setServer(primary);
        cluster.getStatus().setVersion(version);

        try (LocalPods pods = new LocalPods(directory, cluster, image.path())) {
            assertThat(start(pods)).as(pods.log(POD)).isEqualTo(starts);
            if (!starts) {
                assertThat(pods.log(POD)).contains("runs " + primary + " " + version, "docs/versions.md");
            }
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    @NeedsServers(ServerLine.VALKEY_8_0)
    void anotherServerRejectsAnAppendOnlyFileWithAWriteThatItWouldSkip(boolean recorded) throws IOException {
        Path file = writeOrder(ServerLine.REDIS_7_0);
        Files.writeString(file, CONDITIONAL_SET, StandardOpenOption.APPEND);
        if (!recorded) {
            Files.writeString(file.resolveSibling("in-use"), ""); // as versions before 1.0.0 leave it
        }
        String before = Files.readString(file);

        try (LocalPods pods = pods(ServerLine.VALKEY_8_0)) {
            assertThat(start(pods)).as("the first start").isFalse();
            assertThat(start(pods)).as("the second start").isFalse();
            assertThat(pods.log(POD)).contains("written by Redis 7.0", "syntax error", "BGREWRITEAOF");
        }
        assertThat(file).hasContent(before);
    }

    @Test
    @NeedsServers(ServerLine.VALKEY_8_0)
    void anotherServerLoadsAnAppendOnlyFileThatItUnderstands() throws IOException {
        writeOrder(ServerLine.REDIS_7_0);

        for (ServerLine server : new ServerLine[] {ServerLine.VALKEY_8_0, ServerLine.REDIS_7_0}) {
            try (LocalPods pods = pods(server)) {
                assertThat(start(pods)).as(pods.log(POD)).isTrue();
                try (Jedis jedis = new Jedis(pods.ip(POD), 6379)) {
                    assertThat(jedis.get("order")).isEqualTo("open");
                }
                assertThat(pods.volume(POD).resolve("appendonlydir/in-use"))
                        .content()
                        .startsWith(server + ".");
            }
        }
    }

    /** Returns the file with the commands. */
    private Path writeOrder(ServerLine server) throws IOException {
        try (LocalPods pods = pods(server)) {
            assertThat(start(pods)).as(pods.log(POD)).isTrue();
            try (Jedis jedis = new Jedis(pods.ip(POD), 6379)) {
                jedis.set("order", "open");
            }
            pods.stop(POD);
            return pods.volume(POD).resolve("appendonlydir/appendonly.aof.1.incr.aof");
        }
    }

    private LocalPods pods(ServerLine server) throws IOException {
        RedisCluster cluster = withoutPassword(Specs.standalone());
        cluster.getSpec().setPersistence(Specs.persistent().getSpec().getPersistence());
        return new LocalPods(directory, cluster, server.path());
    }

    private static RedisCluster withoutPassword(RedisCluster cluster) {
        cluster.getSpec().getAuth().setEnabled(false);
        return cluster;
    }

    /** Returns true when the server has loaded its data, and false when the container has exited. */
    private static boolean start(LocalPods pods) {
        pods.start(POD);
        eventually("the server answers or the container exits")
                .ignoreExceptionsInstanceOf(JedisException.class)
                .until(() -> {
                    if (!pods.isRunning(POD)) {
                        return true;
                    }
                    try (Jedis jedis = new Jedis(pods.ip(POD), 6379)) {
                        return jedis.info("persistence").contains("\nloading:0");
                    }
                });
        return pods.isRunning(POD);
    }
}
