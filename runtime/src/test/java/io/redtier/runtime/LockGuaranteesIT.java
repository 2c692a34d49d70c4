package io.redtier.runtime;

import static io.redtier.runtime.testing.Documents.CLUSTER;
import static io.redtier.runtime.testing.Documents.WORKLOAD;
import static io.redtier.runtime.testing.Documents.lock;
import static io.redtier.runtime.testing.Documents.standalone;
import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.redtier.runtime.document.LockEntry;
import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.testing.Crowd;
import io.redtier.runtime.testing.FormatOne;
import io.redtier.runtime.testing.Instances;
import io.redtier.runtime.testing.OneRedis;
import io.redtier.testredis.RedisServers;
import io.redtier.testredis.SlowLink;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.args.ClientType;

/** Guarantees of a lock with lost replies, with many leases, and after version 0.1.0. */
@Timeout(300)
class LockGuaranteesIT {
    private static final String KEY = "catalog:lock:payment:{7}";
    private static final String FLOOR = "catalog:lock:{0}:floor1";

    @RegisterExtension
    static final OneRedis REDIS = new OneRedis();

    private static PolicyDocument document(String address, LockEntry payment) {
        return PolicyDocument.of(
                        WORKLOAD, Map.of(CLUSTER, standalone(address)), Map.of(), Map.of("payment", payment), Map.of())
                .withGeneration(1);
    }

    private static PolicyDocument document() {
        return document(REDIS.server().address(), lock(Duration.ofMinutes(1), Duration.ZERO, true));
    }

    @Test
    void aLockWhoseReplyWasLostIsFreeOnceRedisAnswers() throws IOException {
        RedisServers.Server server = REDIS.servers().primary();
        PolicyDocument document = document(server.address(), lock(Duration.ofHours(1), Duration.ZERO, true));
        try (Redtier hasty = Redtier.builder()
                        .commandTimeout(Duration.ofMillis(300))
                        .document(document)
                        .build();
                Redtier other = Instances.patient().document(document).build();
                Jedis redis = server.connect()) {
            Instances.awaitConnected(hasty);
            hasty.lock("payment").tryAcquire("warm").orElseThrow().close();
            server.suspend();
            assertThatThrownBy(() -> hasty.lock("payment").tryAcquire("7"))
                    .isInstanceOf(RedisUnavailableException.class);
            assertThatThrownBy(() -> hasty.lock("payment").tryAcquire("8"))
                    .isInstanceOf(RedisUnavailableException.class);
            server.resume();
            eventually("the server has taken the lock for who has gone").until(redis::ping, "PONG"::equals);
            eventually("the same process gets it")
                    .ignoreExceptionsInstanceOf(RedisUnavailableException.class)
                    .until(() -> hasty.lock("payment").tryAcquire("7").isPresent());
            eventually("another process gets one that nobody asks for")
                    .until(() -> other.lock("payment").tryAcquire("8").isPresent());
            assertThat(other.lock("payment").tryAcquire("7"))
                    .as("what was taken anew is not given back")
                    .isEmpty();
        }
    }

    @Test
    void thousandsOfLocksAreProlongedInTime() throws IOException {
        int locks = 2000;
        AtomicInteger lost = new AtomicInteger();
        try (SlowLink link = new SlowLink(REDIS.server().port(), Duration.ofMillis(4));
                Redtier redtier = Instances.patient()
                        .document(document(link.address(), lock(Duration.ofSeconds(3), Duration.ZERO, true)))
                        .build()) {
            Instances.awaitConnected(redtier);
            List<List<LockHandle>> held = Crowd.of(50, caller -> {
                        List<LockHandle> own = new ArrayList<>();
                        for (int i = 0; i < locks / 50; i++) {
                            LockHandle handle = redtier.lock("payment")
                                    .tryAcquire(caller + "-" + i)
                                    .orElseThrow();
                            handle.onLost(lost::incrementAndGet);
                            own.add(handle);
                        }
                        return own;
                    })
                    .results();
            await("longer than a lease")
                    .during(Duration.ofMillis(3500))
                    .atMost(Duration.ofSeconds(10))
                    .until(() -> lost.get() == 0);
            assertThat(held.stream().flatMap(List::stream)).allMatch(LockHandle::isHeld);
        }
    }

    @Test
    void tokensGrowWhenTheClockStepsBackAndTheCounterIsGone() {
        try (Redtier redtier = Instances.patient().document(document()).build();
                Jedis redis = REDIS.server().connect()) {
            Lock payment = redtier.lock("payment");
            LockHandle first = payment.tryAcquire("7").orElseThrow();
            long token = first.fencingToken().orElseThrow();
            first.close();
            // As if it had been given by a clock that was ten minutes ahead.
            long ahead = token + 600_000_000;
            redis.set(FLOOR, Long.toString(ahead));
            redis.del(KEY + ":fence");
            LockHandle second = payment.tryAcquire("7").orElseThrow();
            assertThat(second.fencingToken().orElseThrow()).isGreaterThan(ahead);
            second.close();
        }
    }

    @Test
    void aReleasedLockLeavesNoKeys() {
        try (Redtier redtier = Instances.patient().document(document()).build();
                Jedis redis = REDIS.server().connect()) {
            for (int i = 0; i < 100; i++) {
                redtier.lock("payment").tryAcquire("order-" + i).orElseThrow().close();
            }
            assertThat(redis.keys("catalog:lock:*")).containsExactly(FLOOR);
        }
    }

    @Test
    void aLockOfFormat1IsHeldUntilItExpiresAndItsCounterIsSurpassed() {
        try (Redtier redtier = Instances.patient().document(document()).build();
                Jedis redis = REDIS.server().connect()) {
            // As if an earlier token had been given by a clock that was ten minutes ahead.
            redis.set(KEY + ":fence", Long.toString((System.currentTimeMillis() + 600_000) * 1000));
            long token = new FormatOne(redis).takeLock(KEY, "stopped", 600_000);
            Lock payment = redtier.lock("payment");
            assertThat(payment.tryAcquire("7")).isEmpty();
            assertThat(payment.explain("7").lastToken()).isEqualTo(token);

            redis.pexpireAt(KEY, 1);

            try (LockHandle held = payment.tryAcquire("7").orElseThrow()) {
                assertThat(held.fencingToken().orElseThrow()).isGreaterThan(token);
            }
        }
    }

    @Test
    void whoWaitsForManyLocksListensOverOneConnection() {
        Map<String, LockEntry> locks = Map.of(
                "a", lock(Duration.ofMinutes(1), Duration.ofSeconds(40), true),
                "b", lock(Duration.ofMinutes(1), Duration.ofSeconds(40), true),
                "c", lock(Duration.ofMinutes(1), Duration.ofSeconds(40), true));
        PolicyDocument document = PolicyDocument.of(
                WORKLOAD, Map.of(CLUSTER, standalone(REDIS.server().address())), Map.of(), locks, Map.of());
        List<String> names = List.of("a", "b", "c");
        try (Redtier holder = Instances.patient().document(document).build();
                Redtier other = Instances.patient().document(document).build();
                Jedis redis = REDIS.server().connect()) {
            List<LockHandle> held =
                    names.stream().map(name -> holder.lock(name).acquire("7")).toList();
            Crowd<Long> crowd = Crowd.of(names.size(), i -> {
                try (LockHandle handle = other.lock(names.get(i)).acquire("7")) {
                    return handle.fencingToken().orElseThrow();
                }
            });
            eventually("all listen").until(() -> names.stream()
                    .allMatch(name -> redis.pubsubNumSub("catalog:lock:" + name).get("catalog:lock:" + name) == 1));
            assertThat(redis.clientList(ClientType.PUBSUB).lines().filter(line -> line.contains(" sub=3 ")))
                    .as("connections that listen to all three")
                    .hasSize(1);
            held.forEach(LockHandle::close);
            assertThat(crowd.results()).hasSize(names.size());
        }
    }

    @Test
    void aPrimaryThatLacksReplicasForAMomentIsWaitedFor() throws Exception {
        RedisServers.Server server = REDIS.servers().primary();
        try (Redtier redtier = Instances.patient()
                        .retryFor(Duration.ofSeconds(40))
                        .document(document(server.address(), lock(Duration.ofMinutes(1), Duration.ZERO, true)))
                        .build();
                Jedis redis = server.connect()) {
            Instances.awaitConnected(redtier);
            redis.configSet("min-replicas-to-write", "1");
            CompletableFuture<Boolean> taken = CompletableFuture.supplyAsync(
                    () -> redtier.lock("payment").tryAcquire("7").isPresent(),
                    Thread.ofPlatform().daemon()::start);
            eventually("it was refused").until(() -> redis.info("errorstats"), actual -> actual.contains("NOREPLICAS"));
            redis.configSet("min-replicas-to-write", "0");
            assertThat(taken.get(60, TimeUnit.SECONDS)).isTrue();
        }
    }
}
