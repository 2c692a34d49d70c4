package io.redtier.operator.externalredis;

import static io.redtier.testredis.Waits.LIMIT;
import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.operator.rediscluster.tls.GivenCertificates;
import io.redtier.testredis.RedisProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisException;

/** Real servers that no operator has started, each on an address of its own; they end with the test. */
public final class ForeignServers implements AutoCloseable {

    public static final String PASSWORD = "of-their-own";
    public static final String SENTINEL_PASSWORD = "of-the-sentinels";

    private final Path directory;
    private final Deque<Runnable> started = new ArrayDeque<>();

    public ForeignServers(Path directory) {
        this.directory = directory;
    }

    public RedisProcess redis(String... more) {
        RedisProcess redis = RedisProcess.withPassword(directory, PASSWORD, more);
        started.push(redis::close);
        return redis;
    }

    public RedisProcess replicaOf(RedisProcess primary) {
        RedisProcess replica = redis("--masterauth", PASSWORD);
        try (Jedis jedis = replica.connect()) {
            jedis.configSet("replica-announce-ip", replica.host());
            jedis.replicaof(primary.host(), 6379);
        }
        eventually("the primary knows its replica").until(() -> {
            try (Jedis jedis = primary.connect()) {
                return jedis.info("replication").contains("ip=" + replica.host());
            }
        });
        return replica;
    }

    /** A Redis Cluster of three primaries. */
    public List<RedisProcess> cluster() {
        List<RedisProcess> nodes = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            nodes.add(redis("--cluster-enabled", "yes", "--cluster-config-file", "nodes-" + started.size() + ".conf"));
        }
        List<String> command = new ArrayList<>(List.of("redis-cli", "-a", PASSWORD, "--cluster", "create"));
        for (RedisProcess node : nodes) {
            try (Jedis jedis = node.connect()) {
                jedis.configSet("cluster-announce-ip", node.host());
            }
            command.add(node.host() + ":6379");
        }
        command.add("--cluster-yes");
        run(command);
        eventually("all nodes serve").until(() -> nodes.stream().allMatch(node -> {
            try (Jedis jedis = node.connect()) {
                return jedis.clusterInfo().contains("cluster_state:ok")
                        && jedis.clusterInfo().contains("cluster_known_nodes:3");
            }
        }));
        return nodes;
    }

    /**
     * A sentinel that watches a primary as {@code mymaster}.
     *
     * @return its address
     */
    public String sentinel(RedisProcess primary) {
        return sentinel("redis-server", primary);
    }

    /** Starts a sentinel with another program. */
    String sentinel(String program, RedisProcess primary) {
        ThreadLocalRandom random = ThreadLocalRandom.current();
        String host = "127.201." + random.nextInt(1, 250) + "." + random.nextInt(1, 250);
        try {
            Path file = Files.writeString(directory.resolve(host + ".conf"), """
                    port 26379
                    bind %s
                    sentinel announce-ip %s
                    requirepass %s
                    sentinel monitor mymaster %s 6379 1
                    sentinel auth-pass mymaster %s
                    sentinel down-after-milliseconds mymaster 2000
                    """.formatted(
                            host, host, SENTINEL_PASSWORD, primary.host(), PASSWORD));
            Process process = new ProcessBuilder(program, file.toString(), "--sentinel")
                    .redirectErrorStream(true)
                    .redirectOutput(directory.resolve(host + ".log").toFile())
                    .start();
            started.push(() -> process.destroyForcibly().onExit().join());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        eventually("the sentinel answers")
                .ignoreExceptionsInstanceOf(JedisException.class)
                .until(() -> {
                    try (Jedis jedis = new Jedis(new HostAndPort(host, 26379))) {
                        jedis.auth(SENTINEL_PASSWORD);
                        return jedis.sentinelGetMasterAddrByName("mymaster") != null;
                    }
                });
        return host;
    }

    /** Waits until a sentinel could promote a replica. */
    public void awaitKnown(String sentinel, RedisProcess replica) {
        eventually("the sentinel knows the replica").until(() -> {
            try (Jedis jedis = new Jedis(new HostAndPort(sentinel, 26379))) {
                jedis.auth(SENTINEL_PASSWORD);
                return jedis.sentinelReplicas("mymaster").stream()
                        .anyMatch(known -> known.get("ip").equals(replica.host())
                                && known.get("master-link-status").equals("ok"));
            }
        });
    }

    /** Lets a server speak TLS on port 6380, too, with clients that show a certificate. */
    GivenCertificates encrypt(RedisProcess redis) {
        GivenCertificates given = GivenCertificates.of(redis.host());
        try (Jedis jedis = redis.connect()) {
            jedis.configSet(Map.of(
                    "tls-ca-cert-file", file(redis.host() + "-ca.crt", given.authority()),
                    "tls-cert-file",
                            file(redis.host() + "-tls.crt", given.server().certificate()),
                    "tls-key-file",
                            file(redis.host() + "-tls.key", given.server().key()),
                    "tls-port", "6380"));
        }
        return given;
    }

    private String file(String name, String content) {
        try {
            return Files.writeString(directory.resolve(name), content).toString();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void run(List<String> command) {
        try {
            Path log = directory.resolve("redis-cli.log");
            Process process = new ProcessBuilder(command)
                    .redirectErrorStream(true)
                    .redirectOutput(log.toFile())
                    .start();
            assertThat(process.waitFor(LIMIT.toSeconds(), TimeUnit.SECONDS)).isTrue();
            assertThat(process.exitValue()).as(Files.readString(log)).isZero();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    @Override
    public void close() {
        while (!started.isEmpty()) {
            started.pop().run();
        }
    }
}
