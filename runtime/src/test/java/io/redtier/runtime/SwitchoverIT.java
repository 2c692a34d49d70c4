package io.redtier.runtime;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.redtier.runtime.document.ClusterEntry;
import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.testing.Documents;
import io.redtier.runtime.testing.Instances;
import io.redtier.runtime.testing.RedisClusters;
import io.redtier.runtime.testing.ReplyLoss;
import io.redtier.testredis.RedisServers;
import io.redtier.testredis.RedisServers.Server;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.args.ClientPauseMode;
import redis.clients.jedis.args.ClientType;
import redis.clients.jedis.params.ClientKillParams;
import redis.clients.jedis.util.JedisClusterCRC16;

/** An instance with the default settings during the maintenance of its Redis. */
@Timeout(300)
class SwitchoverIT {
    private static final int CALLS = 20;
    private static final Duration PAUSE = Duration.ofMillis(1500);

    private final RedisServers servers = new RedisServers();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<Future<?>> calls = new ArrayList<>();
    private final List<String> ran = new CopyOnWriteArrayList<>();
    private Redtier redtier;

    @AfterEach
    void stop() throws IOException {
        threads.shutdownNow();
        redtier.close();
        servers.close();
    }

    private void start(ClusterEntry cluster, Redtier.Builder builder) {
        PolicyDocument document = Documents.document(cluster);
        redtier = builder.document(PolicyDocument.of(
                                Documents.WORKLOAD,
                                document.clusters(),
                                Map.of(
                                        "products",
                                        document.caches().get("products"),
                                        "views",
                                        Documents.writeBehind(10_000)),
                                document.locks(),
                                Map.of())
                        .withQueues(Map.of("mail", Documents.queue(4, Duration.ofHours(1))))
                        .withGeneration(1))
                .build();
        Instances.awaitConnected(redtier);
        eventually().until(() -> redtier.cache("products", String.class).put("warm", "lamp"));
    }

    private Server startStandalone(Redtier.Builder builder) {
        Server server = servers.primary();
        start(Documents.standalone(server.address()), builder);
        return server;
    }

    private Queue<String> mail() {
        return redtier.queue("mail", String.class);
    }

    private RedisData.Counter counter() {
        return redtier.redis().counter("{mail}");
    }

    /** Starts writes of each kind, and expects hits while the writes wait. */
    private void callDuringPause() throws InterruptedException {
        mail().work(job -> {
            job.progress(50);
            ran.add(job.payload());
        });
        for (int i = 0; i < CALLS; i++) {
            String key = "k" + i;
            calls.add(threads.submit(() -> redtier.lock("payment").acquire(key).close()));
            calls.add(redtier.asyncLock("payment")
                    .acquire("async-" + key)
                    .thenAccept(LockHandle::close)
                    .toCompletableFuture());
            calls.add(threads.submit(() -> mail().add(key)));
            calls.add(threads.submit(() -> counter().add(1)));
            calls.add(threads.submit(() -> redtier.cache("views", String.class).put(key, "seen")));
        }
        long end = System.nanoTime() + PAUSE.toNanos();
        while (System.nanoTime() - end < 0) {
            assertThat(redtier.cache("products", String.class)
                            .get("warm", key -> "loaded")
                            .value())
                    .isEqualTo("lamp");
            assertThat(redtier.asyncCache("products", String.class)
                            .get("warm", key -> CompletableFuture.completedFuture("loaded"))
                            .toCompletableFuture()
                            .join()
                            .value())
                    .isEqualTo("lamp");
            TimeUnit.MILLISECONDS.sleep(20);
        }
    }

    private void assertEachCallTookEffectOnce() throws Exception {
        for (Future<?> call : calls) {
            call.get();
        }
        assertThat(counter().get()).isEqualTo(CALLS);
        assertThat(redtier.writeBehind("views", String.class).stats().pending()).isEqualTo(CALLS);
        assertThat(redtier.lock("payment").explain("k0").leaseLeft()).isNull();
        eventually().until(() -> mail().stats(), new QueueStats(0, 0, 0, 0, Duration.ZERO)::equals);
        assertThat(ran).hasSize(CALLS).doesNotHaveDuplicates();
    }

    private static void killClients(Jedis redis) {
        redis.clientKill(new ClientKillParams().type(ClientType.NORMAL).skipMe(ClientKillParams.SkipMe.YES));
    }

    @Test
    void callsWaitThroughASwitchoverThatKillsTheirConnections() throws Exception {
        Server primary = servers.primary();
        Server replica = servers.replicaOf(primary);
        Server sentinel = servers.sentinels("shop", primary, 1).get(0);
        start(Documents.sentinel(List.of(sentinel.address())), Redtier.builder());
        try (Jedis old = primary.connect();
                Jedis next = replica.connect();
                Jedis watcher = sentinel.connect()) {
            old.clientPause(60_000, ClientPauseMode.WRITE);
            callDuringPause();
            // SENTINEL FAILOVER would take an unpredictable time on a busy machine.
            watcher.sentinelRemove("shop");
            next.replicaofNoOne();
            watcher.sentinelMonitor("shop", "127.0.0.1", replica.port(), 1);
            old.replicaof("127.0.0.1", replica.port());
            killClients(old);
            old.clientUnpause();
        }
        assertEachCallTookEffectOnce();
    }

    @Test
    void pausedWritesLeaveConnectionsToReads() throws Exception {
        try (Jedis redis =
                startStandalone(Redtier.builder().sharedRoundTrips(false)).connect()) {
            redis.clientPause(60_000, ClientPauseMode.WRITE);
            callDuringPause();
            assertThat(mail().stats().waiting()).as("a script that only reads").isZero();
            redis.clientUnpause();
        }
        assertEachCallTookEffectOnce();
    }

    @Test
    void callsWaitThroughAPauseAndASlotMigrationInClusterMode() throws Exception {
        RedisClusters nodes = RedisClusters.start(servers, false);
        start(Documents.cluster(nodes.endpoints()), Redtier.builder());
        int from = RedisClusters.shardOf("mail");
        int to = (from + 1) % 3;
        Server source = nodes.primaries().get(from);
        Server target = nodes.primaries().get(to);
        String slot = Integer.toString(JedisClusterCRC16.getSlot("mail"));
        RedisClusters.run(target, "SETSLOT", slot, "IMPORTING", RedisClusters.id(source));
        RedisClusters.run(source, "SETSLOT", slot, "MIGRATING", RedisClusters.id(target));
        for (Server node : nodes.primaries()) {
            try (Jedis redis = node.connect()) {
                redis.clientPause(PAUSE.toMillis(), ClientPauseMode.WRITE);
            }
        }
        callDuringPause();
        nodes.moveSlot("mail", from, to);
        assertEachCallTookEffectOnce();
    }

    @Test
    void incrementsThatWereSentWaitForTheirRejectionAndCountOnce() throws Exception {
        try (Jedis redis = startStandalone(Redtier.builder()).connect()) {
            CountDownLatch stop = new CountDownLatch(1);
            Future<Long> counted = threads.submit(() -> {
                long count = 0;
                for (; stop.getCount() > 0; count++) {
                    counter().add(1);
                }
                return count;
            });
            eventually().until(() -> counter().get(), actual -> actual > 100);
            redis.clientPause(60_000, ClientPauseMode.WRITE);
            TimeUnit.MILLISECONDS.sleep(PAUSE.toMillis());
            redis.configSet("min-replicas-to-write", "1");
            redis.clientUnpause();
            eventually()
                    .until(() -> counted.isDone() || redis.info("errorstats").contains("NOREPLICAS"));
            stop.countDown();
            redis.configSet("min-replicas-to-write", "0");
            assertThat(counted.get()).isEqualTo(counter().get());
        }
    }

    @Test
    void aDecrementWhoseReplyIsLostIsNotRepeated() throws Exception {
        try (ReplyLoss proxy = new ReplyLoss(servers.primary(), "{mail}")) {
            start(Documents.standalone(proxy.address()), Redtier.builder());
            counter().add(10);
            counter().takeIfEnough(1);
            proxy.loseEvery(1);
            assertThatThrownBy(() -> counter().takeIfEnough(1)).isInstanceOf(RedisUnavailableException.class);
            assertThat(counter().get()).isEqualTo(8);
        }
    }

    @Test
    void callsWaitUntilTheirPasswordIsAcceptedAgain() throws Exception {
        try (Jedis redis = startStandalone(Redtier.builder()).connect()) {
            redis.configSet("requirepass", "next");
            killClients(redis);
            Future<Long> count = threads.submit(() -> counter().add(1));
            Future<Queue.Added> job = threads.submit(() -> mail().add("one"));
            TimeUnit.SECONDS.sleep(1);
            redis.configSet("requirepass", "");
            assertThat(count.get()).isEqualTo(1);
            assertThat(job.get().isNew()).isTrue();
        }
    }

    @Test
    void callsWaitOnlyThroughTheStartOfEachOutage() throws Exception {
        try (Jedis redis = startStandalone(Redtier.builder()).connect()) {
            redis.configSet("min-replicas-to-write", "1");
            assertThat(timeToFail()).isGreaterThan(Duration.ofMillis(4900));
            assertThat(counter().get())
                    .as("a read, which does not end the outage")
                    .isZero();
            assertThat(timeToFail()).isLessThan(Duration.ofSeconds(3));

            redis.configSet("min-replicas-to-write", "0");
            mail().add("between");
            redis.clientPause(PAUSE.toMillis(), ClientPauseMode.WRITE);
            assertThat(mail().add("next").isNew()).isTrue();
        }
    }

    @Test
    void anExplicitRetryForOfZeroDoesNotWait() {
        try (Jedis redis =
                startStandalone(Redtier.builder().retryFor(Duration.ZERO)).connect()) {
            redis.configSet("min-replicas-to-write", "1");
            assertThat(timeToFail()).isLessThan(Duration.ofSeconds(3));
        }
    }

    private Duration timeToFail() {
        long started = System.nanoTime();
        assertThatThrownBy(() -> mail().add("rejected")).isInstanceOf(RedisUnavailableException.class);
        return Duration.ofNanos(System.nanoTime() - started);
    }

    @Test
    void aFailedProgressKeepsTheJobRunningAndIsSentLater() {
        Server server = startStandalone(Instances.patient().retryFor(Duration.ZERO));
        CountDownLatch finish = new CountDownLatch(1);
        String id = mail().add("long").id();
        mail().work(job -> {
            try (Jedis redis = server.connect()) {
                redis.configSet("min-replicas-to-write", "1");
                job.progress(40);
                redis.configSet("min-replicas-to-write", "0");
            }
            finish.await();
        });
        eventually().until(() -> mail().job(id).orElseThrow().progress(), actual -> actual == 40);
        assertThat(mail().job(id).orElseThrow().attempts()).isEqualTo(1);
        finish.countDown();
    }
}
