package io.redtier.operator.rediscluster;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.crds.rediscluster.NodeStatus;
import io.redtier.load.Retry;
import io.redtier.load.Tally;
import io.redtier.load.Writer;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.RedisClient;
import redis.clients.jedis.RedisClusterClient;
import redis.clients.jedis.UnifiedJedis;
import redis.clients.jedis.exceptions.JedisClusterException;
import redis.clients.jedis.exceptions.JedisException;
import redis.clients.jedis.util.JedisClusterCRC16;

/** Runs a {@link Writer} with the login of the binding Secret, and asserts what became of its writes. */
public final class WritingApp implements AutoCloseable {

    private static final AtomicInteger INSTANCES = new AtomicInteger();

    /** The tests of planned changes require that a client with these retries sees no error. */
    private static final Retry PATIENT = Retry.within(Duration.ofSeconds(30), Duration.ofMillis(10));

    private final ClusterUnderTest shop;
    private final boolean confirm;
    private final Writer writer;
    private volatile int end = Integer.MAX_VALUE;
    private CompletableFuture<Void> writing;

    private WritingApp(ClusterUnderTest shop, Supplier<UnifiedJedis> client, boolean confirm, Retry retry) {
        this.shop = shop;
        this.confirm = confirm;
        this.writer = Writer.through(client, "app-" + INSTANCES.incrementAndGet() + "-", confirm, retry);
    }

    /** Starts writing through the Service. Keeps the address and the login of this moment. */
    static WritingApp startWithFixedBinding(ClusterUnderTest shop) {
        String address = shop.address("shop");
        Map<String, String> binding = shop.binding();
        return new WritingApp(shop, () -> serviceClient(address, binding), false, PATIENT).start();
    }

    /**
     * Starts writing through the Service. Tries each write three times, and reads the binding again after each failure.
     *
     * @param confirm whether only the writes that a replica has confirmed count
     */
    static WritingApp startFollowingBinding(ClusterUnderTest shop, boolean confirm) {
        Retry retry =
                (failure, attempts, elapsed) -> attempts < 3 ? Optional.of(Duration.ofSeconds(3)) : Optional.empty();
        // At half the pace, the keys of OperationPairsChaosIT fit in memory.
        return new WritingApp(shop, () -> serviceClient(shop.address("shop"), shop.binding()), confirm, retry)
                .start(Duration.ofMillis(1));
    }

    /** Returns an app for mode Cluster that has not started. Jedis retries internally, except after CLUSTERDOWN. */
    public static WritingApp ofShards(ClusterUnderTest shop) {
        Retry retry = new Retry() {
            @Override
            public Optional<Duration> pauseAfter(JedisException failure, int attempts, Duration elapsed) {
                return failure instanceof JedisClusterException
                        ? PATIENT.pauseAfter(failure, attempts, elapsed)
                        : Optional.empty();
            }

            // One client must follow the replaced pods.
            @Override
            public boolean reconnects() {
                return false;
            }
        };
        return new WritingApp(shop, () -> shardsClient(shop), false, retry);
    }

    private static UnifiedJedis serviceClient(String address, Map<String, String> binding) {
        TlsClient tls = new TlsClient(binding);
        JedisClientConfig config =
                "true".equals(binding.get("tls")) ? tls.byName(binding.get("host")) : tls.withoutTls();
        HostAndPort service = new HostAndPort(address, 6379);
        return binding.get("mode").equals("Cluster")
                ? RedisClusterClient.builder()
                        .nodes(Set.of(service))
                        .clientConfig(config)
                        .build()
                : RedisClient.builder()
                        .hostAndPort(service)
                        .clientConfig(config)
                        .build();
    }

    /** Returns a client that enters by the addresses in the status. */
    static RedisClusterClient shardsClient(ClusterUnderTest shop) {
        return RedisClusterClient.builder()
                .nodes(shop.status().getNodes().stream()
                        .map(NodeStatus::getIp)
                        .filter(Objects::nonNull)
                        .map(ip -> new HostAndPort(ip, 6379))
                        .collect(Collectors.toSet()))
                .clientConfig(shop.configuration()
                        .timeoutMillis(2000)
                        .user(shop.binding().get("username"))
                        .password(shop.binding().get("password"))
                        .build())
                .maxAttempts(10)
                .maxTotalRetriesDuration(Duration.ofSeconds(10))
                .build();
    }

    /** Writes in the background until this is closed or the writes are read back. */
    WritingApp start() {
        return start(Duration.ZERO);
    }

    private WritingApp start(Duration extraPause) {
        writing = CompletableFuture.runAsync(
                () -> writer.writeUntil(() -> {
                    LockSupport.parkNanos(extraPause.toNanos());
                    return finished() >= end;
                }),
                task -> new Thread(task, "writing-app").start());
        return this;
    }

    private int finished() {
        return writer.count() + writer.errors().size();
    }

    /** Writes {@code count} new keys in mode Cluster, and waits until every primary has them on {@code replicas} replicas. */
    public void write(int count, int replicas) {
        int last = finished() + count;
        writer.writeUntil(() -> finished() >= last);
        assertNoErrors();
        shop.status().getNodes().stream()
                .filter(node -> node.getSlots() != null)
                .forEach(node -> {
                    try (Jedis jedis = shop.connectTo(node)) {
                        jedis.set("{" + ownedBy(node) + "}", "last");
                        assertThat(jedis.waitReplicas(replicas, 10_000)).isGreaterThanOrEqualTo(replicas);
                    }
                });
    }

    /** A key in the first slot of the node, so that WAIT has a write of this connection to wait for. */
    private static String ownedBy(NodeStatus node) {
        int slot = Integer.parseInt(node.getSlots().split("[-,]", 2)[0]);
        for (int i = 0; ; i++) {
            if (JedisClusterCRC16.getSlot("wait-" + i) == slot) {
                return "wait-" + i;
            }
        }
    }

    int acknowledged() {
        return confirm ? writer.confirmedCount() : writer.count();
    }

    void awaitProgress() {
        int before = acknowledged();
        eventually("writes go on").until(this::acknowledged, count -> count > before + 10);
    }

    void assertNoErrors() {
        close();
        assertThat(writer.errors()).as("errors after retries").isEmpty();
    }

    /** Reads back once, so a new connection must work immediately. */
    void assertNothingLost() {
        close();
        assertThat(acknowledged()).as("acknowledged writes").isPositive();
        Tally tally = writer.readBack();
        assertThat(confirm ? tally.confirmedLost() : tally.lost())
                .as("lost writes")
                .isEmpty();
    }

    /** Reads back until all writes are there. */
    public void awaitNothingLost() {
        close();
        eventually("the writes of " + shop.namespace() + " can be read")
                .ignoreExceptionsInstanceOf(JedisException.class)
                .untilAsserted(this::assertNothingLost);
    }

    /** Lets the current write finish its retries, so that an outage at the end is an error too. */
    @Override
    public void close() {
        CompletableFuture<Void> running = writing;
        if (running != null) {
            writing = null;
            end = finished() + 1;
            running.join();
        }
    }
}
