package io.redtier.runtime;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.redtier.runtime.document.CacheEntry;
import io.redtier.runtime.document.ClusterEntry;
import io.redtier.runtime.document.LimitEntry;
import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.testing.Crowd;
import io.redtier.runtime.testing.Documents;
import io.redtier.runtime.testing.Instances;
import io.redtier.runtime.testing.RedisClusters;
import io.redtier.testredis.RedisServers;
import io.redtier.testredis.Slow;
import io.redtier.testredis.SlowLink;
import io.redtier.testredis.Waits;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.args.ClientType;

/** Counts the connections of an instance that uses all features, at 200 requests per second across a link of 2 ms. */
@Timeout(400)
class ConnectionCountIT {
    private static final int MAX_CONNECTIONS = 6;
    private static final int CALLERS = 40;

    private final RedisServers servers = new RedisServers();
    private final List<SlowLink> links = new ArrayList<>();
    private final List<Jedis> nodes = new ArrayList<>();
    private final AtomicInteger requests = new AtomicInteger();
    private Redtier redtier;

    @AfterEach
    void stop() throws IOException {
        if (redtier != null) {
            redtier.close();
        }
        nodes.forEach(Jedis::close);
        for (SlowLink link : links) {
            link.close();
        }
        servers.close();
    }

    @ParameterizedTest
    @EnumSource(ClusterEntry.Mode.class)
    void usesSixConnectionsPerNodeAndOpensNoOthers(ClusterEntry.Mode mode) {
        start(mode);

        assertLightLoadUsesSixConnections();
    }

    /** One caller makes the requests of the last minute. With many callers, any stall would be another burst. */
    @Test
    @Slow
    void closesTheConnectionsOfABurstWithinAMinute() {
        start(ClusterEntry.Mode.Standalone);
        burst();
        assertLightLoadUsesSixConnections();

        await().atMost(Duration.ofSeconds(200)).untilAsserted(() -> {
            burst();
            load(1, 59, 0);
            assertThat(connections(nodes.get(0))).hasSizeLessThanOrEqualTo(MAX_CONNECTIONS);
        });
    }

    /** A stall of 50 ms makes the pool grow for some seconds, so the measurement slides until it covers three calm seconds. */
    private void assertLightLoadUsesSixConnections() {
        Deque<List<String>> history = new ArrayDeque<>();
        Runnable oneSecond = () -> {
            history.add(opened());
            lightLoad(1);
        };
        oneSecond.run();
        oneSecond.run();

        eventually()
                .atMost(Waits.LIMIT.multipliedBy(2))
                .pollInterval(Duration.ofMillis(1))
                .untilAsserted(() -> {
                    oneSecond.run();
                    List<String> opened = history.remove();
                    for (Jedis node : nodes) {
                        assertThat(connections(node))
                                .filteredOn(client -> client.matches(".* (flags=P|idle=[012]) .*"))
                                .hasSizeBetween(1, MAX_CONNECTIONS);
                    }
                    assertThat(opened()).isEqualTo(opened);
                });
    }

    private static List<String> connections(Jedis node) {
        return node.clientList()
                .lines()
                .filter(client -> client.contains(" name=redtier"))
                .toList();
    }

    private List<String> opened() {
        return nodes.stream()
                .flatMap(node -> node.info("stats").lines())
                .filter(line -> line.startsWith("total_connections_received:"))
                .toList();
    }

    private void burst() {
        eventually().untilAsserted(() -> {
            load(CALLERS, 2, 0);
            assertThat(connections(nodes.get(0))).hasSizeGreaterThan(MAX_CONNECTIONS);
        });
    }

    private void lightLoad(int seconds) {
        // With the 5 ms of a request, each caller makes five requests per second.
        load(CALLERS, seconds, 195);
    }

    private void load(int callers, int seconds, int meanPauseMillis) {
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
        Crowd.of(callers, caller -> {
                    while (true) {
                        long pause = (long) (ThreadLocalRandom.current().nextExponential() * meanPauseMillis * 1e6);
                        if (pause >= end - System.nanoTime()) {
                            return caller;
                        }
                        TimeUnit.NANOSECONDS.sleep(pause);
                        request();
                    }
                })
                .results();
    }

    private void request() {
        int number = requests.incrementAndGet();
        assertThat(redtier.limiter().check("api", "user-" + number, 1).degraded())
                .isFalse();
        for (String cache : List.of("products", "near")) {
            assertThat(redtier.cache(cache, String.class)
                            .get("p" + number % 20, key -> "tea")
                            .value())
                    .isEqualTo("tea");
        }
        if (number % 20 == 0) {
            redtier.lock("payment").tryAcquire("order-" + number).orElseThrow().close();
            redtier.queue("mails", String.class).add("receipt");
        }
    }

    private void start(ClusterEntry.Mode mode) {
        LimitEntry.Rate rate = new LimitEntry.Rate(100, Duration.ofMinutes(1), null);
        PolicyDocument base = Documents.document(startRedis(mode));
        CacheEntry products = base.caches().get("products");
        CacheEntry near = products.toBuilder()
                .nearCache(new CacheEntry.NearCache(true, 100, Duration.ofHours(1)))
                .build();
        redtier = Instances.patient()
                .document(PolicyDocument.of(
                                base.workload(),
                                base.clusters(),
                                Map.of("products", products, "near", near),
                                base.locks(),
                                Map.of("api", Documents.limit("api", LimitEntry.Algorithm.TokenBucket, rate)))
                        .withQueues(Map.of("mails", Documents.queue(4, Duration.ofMinutes(1))))
                        .withGeneration(1))
                .build();
        Instances.awaitConnected(redtier);
        redtier.queue("mails", String.class).work(job -> {});
        IntStream.range(0, 20).forEach(i -> request());
        eventually("the subscriptions for policies, near caches and jobs")
                .until(() -> nodes.stream()
                                .flatMap(node ->
                                        node.clientList(ClientType.PUBSUB).lines())
                                .filter(client -> client.contains(" name=redtier"))
                                .count()
                        >= 3);
        lightLoad(1);
    }

    private ClusterEntry startRedis(ClusterEntry.Mode mode) {
        return switch (mode) {
            case Standalone ->
                Documents.standalone(behindLink(servers.primary()).address());
            case Sentinel ->
                Documents.sentinel(servers.sentinels("shop", behindLink(servers.primary()), 0).stream()
                        .map(RedisServers.Server::address)
                        .toList());
            case Cluster -> startCluster();
        };
    }

    private ClusterEntry startCluster() {
        for (RedisServers.Server primary : RedisClusters.start(servers, false).primaries()) {
            try (Jedis node = primary.connect()) {
                node.configSet(
                        "cluster-announce-port",
                        Integer.toString(behindLink(primary).port()));
            }
        }
        List<String> addresses = links.stream().map(SlowLink::address).toList();
        eventually().untilAsserted(() -> assertThat(nodes)
                .allSatisfy(node -> assertThat(node.clusterNodes()).contains(addresses)));
        return Documents.cluster(addresses);
    }

    private RedisServers.Server behindLink(RedisServers.Server server) {
        SlowLink link = new SlowLink(server.port(), Duration.ofMillis(2));
        links.add(link);
        nodes.add(server.connect());
        return new RedisServers.Server(
                server.process(), HostAndPort.from(link.address()).getPort(), server.password());
    }
}
