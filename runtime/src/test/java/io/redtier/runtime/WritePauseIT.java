package io.redtier.runtime;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.redtier.runtime.Lookup.Source;
import io.redtier.runtime.document.ClusterEntry;
import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.testing.Documents;
import io.redtier.runtime.testing.RedisClusters;
import io.redtier.testredis.RedisServers;
import io.redtier.testredis.RedisServers.Server;
import io.redtier.testredis.SlowLink;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.args.ClientPauseMode;
import redis.clients.jedis.args.ClientType;
import redis.clients.jedis.params.ClientKillParams;

/** An instance with a near cache and steady writes, whose calls time out. */
@Timeout(300)
class WritePauseIT {
    private static final int WRITES_PER_TIMEOUT = 25;

    private final RedisServers servers = new RedisServers();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final ScheduledExecutorService pace = Executors.newSingleThreadScheduledExecutor();
    private final AtomicInteger stored = new AtomicInteger();
    private final AtomicInteger notStored = new AtomicInteger();
    private Redtier redtier;
    private Cache<String> near;

    @AfterEach
    void stop() throws IOException {
        pace.shutdownNow();
        threads.shutdownNow();
        redtier.close();
        servers.close();
    }

    private void start(ClusterEntry cluster) {
        PolicyDocument plain = Documents.document(cluster);
        PolicyDocument withNear =
                Documents.cacheDocument("unused:1", "\"ttl\": \"1h\", \"nearCache\": {\"ttl\": \"1h\"}");
        redtier = Redtier.builder()
                .commandTimeout(Duration.ofSeconds(1))
                .retryFor(Duration.ofMinutes(1))
                .document(PolicyDocument.of(
                                Documents.WORKLOAD,
                                plain.clusters(),
                                Map.of(
                                        "products",
                                        plain.caches().get("products"),
                                        "near",
                                        withNear.caches().get("products")),
                                plain.locks(),
                                Documents.limits(
                                        "{'api': {'algorithm': 'FixedWindow', 'rate': {'limit': 1000000, 'window': '1m'}}}"))
                        .withGeneration(1))
                .build();
        near = redtier.cache("near", String.class);
        eventually().until(() -> redtier.cache("products", String.class).put("warm", "lamp"));
        eventually().until(this::isInMemory);
        Future<?> unused = pace.scheduleAtFixedRate(
                () -> threads.execute(this::write), 0, 1000 / WRITES_PER_TIMEOUT, TimeUnit.MILLISECONDS);
        awaitWrites(stored, 1);
    }

    private void write() {
        boolean counted =
                !redtier.limiter().check("api", UUID.randomUUID().toString(), 1).degraded();
        (counted ? stored : notStored).incrementAndGet();
    }

    private boolean isInMemory() {
        return near.get("42", key -> "lamp").source() == Source.NEAR_HIT;
    }

    private static void awaitWrites(AtomicInteger counter, int timeouts) {
        int end = counter.get() + timeouts * WRITES_PER_TIMEOUT;
        eventually().until(counter::get, actual -> actual >= end);
    }

    private static <T> List<T> ask(List<Server> nodes, Function<Jedis, T> command) {
        return nodes.stream()
                .map(node -> {
                    try (Jedis redis = node.connect()) {
                        return command.apply(redis);
                    }
                })
                .toList();
    }

    private static void pause(List<Server> nodes) {
        ask(nodes, redis -> redis.clientPause(3_600_000, ClientPauseMode.WRITE));
    }

    private static void recordCommands(List<Server> nodes) {
        ask(nodes, redis -> redis.configSet(Map.of("slowlog-log-slower-than", "0", "slowlog-max-len", "1000000")));
    }

    /** Counts the library's recorded commands of one kind. The sentinels send the same commands. */
    private static long recorded(List<Server> nodes, String command) {
        return ask(nodes, redis -> redis.slowlogGet(-1)).stream()
                .flatMap(List::stream)
                .filter(entry -> entry.getClientName().equals("redtier"))
                .filter(entry -> entry.getArgs().get(0).equals(command))
                .count();
    }

    private List<Server> startIn(ClusterEntry.Mode mode) {
        if (mode == ClusterEntry.Mode.Cluster) {
            RedisClusters nodes = RedisClusters.start(servers, false);
            start(Documents.cluster(nodes.endpoints()));
            return nodes.primaries();
        }
        Server primary = servers.primary();
        start(
                mode == ClusterEntry.Mode.Standalone
                        ? Documents.standalone(primary.address())
                        : Documents.sentinel(List.of(
                                servers.sentinels("shop", primary, 0).get(0).address())));
        return List.of(primary);
    }

    @Test
    void aBusyKeyIsLoadedDuringAPauseByOneCallerAtATime() throws Exception {
        pause(startIn(ClusterEntry.Mode.Standalone));
        Cache<Integer> products = redtier.cache("products", Integer.class);
        AtomicInteger origin = new AtomicInteger();
        AtomicInteger loading = new AtomicInteger();
        List<Future<?>> calls = new CopyOnWriteArrayList<>();
        Runnable changeAndRead = () -> {
            int written = origin.incrementAndGet();
            Lookup<Integer> found = products.get("busy", key -> {
                assertThat(loading.incrementAndGet()).as("loads in flight").isOne();
                int read = origin.get();
                eventually("a later caller has changed the origin").until(() -> origin.get() > read);
                loading.decrementAndGet();
                return read;
            });
            assertThat(found.value()).isGreaterThanOrEqualTo(written);
        };
        Future<?> unused =
                pace.scheduleAtFixedRate(() -> calls.add(threads.submit(changeAndRead)), 0, 20, TimeUnit.MILLISECONDS);

        eventually().until(() -> calls.size() >= 75);
        List<Future<?>> first = List.copyOf(calls).subList(0, 75);
        eventually("the calls return during the pause")
                .until(() -> first.stream().allMatch(Future::isDone));
        for (Future<?> call : first) {
            call.get();
        }
    }

    @ParameterizedTest
    @EnumSource(ClusterEntry.Mode.class)
    void aPauseKeepsTheSubscriptionsAndTheNearCache(ClusterEntry.Mode mode) throws Exception {
        List<Server> primaries = startIn(mode);
        recordCommands(primaries);

        pause(primaries);
        Future<?> lock =
                threads.submit(() -> redtier.lock("payment").acquire("7").close());
        awaitWrites(notStored, 3);
        assertThat(redtier.cache("products", String.class).get("warm", key -> "loaded"))
                .isEqualTo(new Lookup<>("lamp", Source.HIT));
        ask(primaries, Jedis::clientUnpause);
        awaitWrites(stored, 1);

        lock.get();
        assertThat(recorded(primaries, "SUBSCRIBE")).isZero();
        assertThat(isInMemory()).isTrue();
    }

    @Test
    void theRestOfAPauseCostsOneConnectionPerTimeout() {
        List<Server> primary = startIn(ClusterEntry.Mode.Sentinel);
        pause(primary);
        awaitWrites(notStored, 2);
        recordCommands(primary);

        awaitWrites(notStored, 2);

        // Two timeouts overlap three probes, and a slow machine can need comparisons of the servers.
        assertThat(recorded(primary, "CLIENT"))
                .as("CLIENT SETNAME of new connections")
                .isLessThanOrEqualTo(6);
        assertThat(redtier.health().clusters()).containsEntry(Documents.CLUSTER, true);
    }

    @Test
    void anotherServerAtTheSameAddressEmptiesTheNearCache() throws IOException {
        Server old = servers.primary();
        Server next = servers.primary();
        try (SlowLink service = new SlowLink(old.port(), Duration.ZERO)) {
            start(Documents.standalone(service.address()));
            pause(List.of(old));
            awaitWrites(notStored, 1);

            service.redirect(next.port());

            eventually().until(() -> near.get("42", key -> "chair").value(), "chair"::equals);
            awaitWrites(stored, 1);
        }
    }

    @Test
    void subscriptionsThatAreCutOffFromTheSameServerEmptyTheNearCache() throws IOException {
        Server primary = servers.primary();
        try (SlowLink firewall = new SlowLink(primary.port(), Duration.ZERO)) {
            start(Documents.standalone(firewall.address()));

            firewall.cutOff(serverPorts(primary, ClientType.NORMAL, ClientType.PUBSUB));
            ask(List.of(primary), Jedis::flushAll);

            // A subscription without replies would end by its own timeout after a minute.
            await().atMost(Duration.ofSeconds(30))
                    .until(() -> near.get("42", key -> "chair").value().equals("chair"));
        }
    }

    @Test
    void aSilentConnectionDoesNotProlongAPause() throws IOException {
        Server primary = servers.primary();
        try (SlowLink firewall = new SlowLink(primary.port(), Duration.ZERO)) {
            start(Documents.standalone(firewall.address()));
            pause(List.of(primary));
            awaitWrites(notStored, 1);

            firewall.cutOff(serverPorts(primary, ClientType.NORMAL));
            ask(List.of(primary), Jedis::clientUnpause);
            int before = notStored.get();
            awaitWrites(stored, 1);

            assertThat(notStored.get() - before).isLessThan(3 * WRITES_PER_TIMEOUT);
        }
    }

    @Test
    void aTimeoutWithoutAPauseClosesTheIdleConnections() throws IOException {
        Server primary = servers.primary();
        try (SlowLink firewall = new SlowLink(primary.port(), Duration.ZERO)) {
            start(Documents.standalone(firewall.address()));
            eventually("the pool grows").until(() -> {
                ask(List.of(primary), redis -> redis.clientPause(400, ClientPauseMode.WRITE));
                awaitWrites(stored, 1);
                return serverPorts(primary, ClientType.NORMAL).size() > 2;
            });
            pace.shutdownNow();
            // A running write could open a connection that is not cut off.
            threads.shutdown();
            eventually().until(threads::isTerminated);
            Set<Integer> pool = serverPorts(primary, ClientType.NORMAL);
            assertThat(pool).hasSizeGreaterThan(2);

            firewall.cutOff(pool);
            redtier.cache("products", String.class).get("warm", key -> "loaded");

            // Idle connections are checked after 20 s in any case.
            await().atMost(Duration.ofSeconds(15))
                    .untilAsserted(() ->
                            assertThat(serverPorts(primary, ClientType.NORMAL)).doesNotContainAnyElementsOf(pool));
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 3})
    void aPartitionDuringAPauseEmptiesTheNearCache(int stallSeconds) throws Exception {
        Server primary = servers.primary();
        try (SlowLink firewall = new SlowLink(primary.port(), Duration.ZERO);
                ServerSocket nowhere = new ServerSocket(0, 100, InetAddress.getLoopbackAddress())) {
            start(Documents.standalone(firewall.address()));
            recordCommands(List.of(primary));
            pause(List.of(primary));
            awaitWrites(notStored, 1);
            // Each check of the server sends INFO. Before one has succeeded, silence looks like a plain hang.
            eventually().until(() -> recorded(List.of(primary), "INFO"), checks -> checks >= 2);

            firewall.redirect(nowhere.getLocalPort());
            stallThisProcess(stallSeconds);
            eventually().until(() -> !redtier.health().clusters().get(Documents.CLUSTER));
            firewall.cutOff(serverPorts(primary, ClientType.NORMAL, ClientType.PUBSUB));

            await().atMost(Duration.ofSeconds(30)).until(() -> !isInMemory());
        }
    }

    /** Stops all threads, as a long garbage collection does. */
    private static void stallThisProcess(int seconds) throws IOException, InterruptedException {
        String script = "kill -STOP $PPID; sleep $0; kill -CONT $PPID";
        assertThat(new ProcessBuilder("sh", "-c", script, Integer.toString(seconds))
                        .start()
                        .waitFor())
                .isZero();
    }

    /** Returns the ports from which the library's connections reach a server. */
    private static Set<Integer> serverPorts(Server server, ClientType... types) {
        try (Jedis redis = server.connect()) {
            return Stream.of(types)
                    .flatMap(type -> redis.clientList(type).lines())
                    .filter(client -> client.contains(" name=redtier "))
                    .map(client -> Integer.valueOf(client.replaceFirst(".* addr=[^ ]*:(\\d+) .*", "$1")))
                    .collect(Collectors.toSet());
        }
    }

    @Test
    void aPrimaryThatHangsDuringAPauseIsReported() {
        List<Server> primary = startIn(ClusterEntry.Mode.Sentinel);
        pause(primary);
        awaitWrites(notStored, 2);

        primary.get(0).suspend();
        try {
            eventually().until(() -> !redtier.health().clusters().get(Documents.CLUSTER));
        } finally {
            primary.get(0).resume();
        }
    }

    @Test
    void aSwitchoverSubscribesOnceOnTheNewPrimary() {
        Server primary = servers.primary();
        Server replica = servers.replicaOf(primary);
        Server sentinel = servers.sentinels("shop", primary, 1).get(0);
        start(Documents.sentinel(List.of(sentinel.address())));
        recordCommands(List.of(primary, replica));
        try (Jedis old = primary.connect();
                Jedis next = replica.connect();
                Jedis watcher = sentinel.connect()) {
            old.clientPause(3_600_000, ClientPauseMode.WRITE);
            awaitWrites(notStored, 1);
            // The sentinel does not announce this change, and the old primary stays paused.
            next.replicaofNoOne();
            watcher.sentinelRemove("shop");
            watcher.sentinelMonitor("shop", "127.0.0.1", replica.port(), 1);
            awaitWrites(stored, 1);
            old.replicaof("127.0.0.1", replica.port());
            old.clientKill(new ClientKillParams().type(ClientType.PUBSUB));
            old.clientUnpause();
        }
        eventually().until(this::isInMemory);
        eventually().until(() -> recorded(List.of(replica), "SUBSCRIBE"), count -> count >= 2);
        awaitWrites(stored, 1);

        assertThat(recorded(List.of(primary), "SUBSCRIBE")).isZero();
        assertThat(recorded(List.of(replica), "SUBSCRIBE"))
                .as("policies and the near cache")
                .isEqualTo(2);
    }
}
