package io.redtier.runtime;

import static io.redtier.runtime.testing.Documents.CLUSTER;
import static io.redtier.runtime.testing.Documents.WORKLOAD;
import static io.redtier.runtime.testing.Documents.standalone;
import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.redtier.runtime.contract.KeySchema;
import io.redtier.runtime.document.LockEntry;
import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.document.PolicyDocuments;
import io.redtier.runtime.testing.Instances;
import io.redtier.runtime.testing.OneRedis;
import io.redtier.testredis.RedisServers;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.params.SetParams;

/** Locks that are held while a document moves them to another location. */
@Timeout(300)
class LockRelocationIT {
    private static final Duration LEASE = Duration.ofSeconds(3);
    private static final String FORMER = "catalog:lock:payment:{7}";

    @RegisterExtension
    static final OneRedis REDIS = new OneRedis();

    private static PolicyDocument document(long generation, String address, String prefix) {
        return document(generation, address, prefix, LEASE);
    }

    private static PolicyDocument document(long generation, String address, String prefix, Duration lease) {
        LockEntry payment = new LockEntry(CLUSTER, "shop/catalog", prefix, lease, Duration.ZERO, true, true, 0);
        return PolicyDocument.of(
                        WORKLOAD, Map.of(CLUSTER, standalone(address)), Map.of(), Map.of("payment", payment), Map.of())
                .withGeneration(generation);
    }

    private static Redtier start(PolicyDocument document) {
        Redtier redtier = Instances.patient().document(document).build();
        Instances.awaitConnected(redtier);
        return redtier;
    }

    /** As the operator does, for some instances. */
    private static void publish(PolicyDocument document, Redtier... instances) {
        try (Jedis redis = REDIS.server().connect()) {
            String json = new String(PolicyDocuments.write(document), StandardCharsets.UTF_8);
            redis.set(KeySchema.policyKey(WORKLOAD), json);
            eventually("all go by generation " + document.generation()).until(() -> {
                redis.publish(KeySchema.policyChannel(WORKLOAD), "0");
                for (Redtier instance : instances) {
                    if (instance.generation() != document.generation()) {
                        return false;
                    }
                }
                return true;
            });
        }
    }

    private static void staysHeld(LockHandle held, AtomicBoolean lost, Redtier... others) {
        await("nobody else gets it in more than a lease")
                .during(LEASE.multipliedBy(3).dividedBy(2))
                .atMost(20, TimeUnit.SECONDS)
                .until(() -> {
                    for (Redtier other : others) {
                        if (other.lock("payment").tryAcquire("7").isPresent()) {
                            return false;
                        }
                    }
                    return held.isHeld() && !lost.get();
                });
    }

    private void moves(String address, String prefix) {
        PolicyDocument first = document(1, REDIS.server().address(), "catalog:");
        try (Redtier one = start(first);
                Redtier two = start(first)) {
            LockHandle held = one.lock("payment").tryAcquire("7").orElseThrow();
            AtomicBoolean lost = new AtomicBoolean();
            held.onLost(() -> lost.set(true));
            eventually("both have told Redis that they live").until(() -> {
                try (Jedis redis = REDIS.server().connect()) {
                    return redis.zcard(KeySchema.instancesKey(WORKLOAD)) == 2;
                }
            });
            publish(document(2, address, prefix), one, two);
            staysHeld(held, lost, two);
            held.close();
            LockHandle next = two.lock("payment").tryAcquire("7").orElseThrow();
            assertThat(next.fencingToken().orElseThrow())
                    .isGreaterThan(held.fencingToken().orElseThrow());
        }
    }

    @Test
    void aLockStaysHeldWhenItsRedisGetsAnotherAddress() {
        moves("localhost:" + REDIS.server().port(), "catalog:");
    }

    @Test
    void aLockStaysHeldWhenItsKeysGetAnotherPrefix() {
        moves(REDIS.server().address(), "shop:");
    }

    @Test
    void aLockStaysHeldWhenItMovesToAnotherRedis() {
        moves(REDIS.servers().primary().address(), "catalog:");
    }

    @Test
    void aProcessWithThePreviousPolicyStaysLockedOutDespiteItsShorterLease() {
        Duration shorter = Duration.ofMillis(500);
        try (Redtier one = start(document(1, REDIS.server().address(), "catalog:", shorter));
                Jedis redis = REDIS.server().connect()) {
            publish(document(2, REDIS.server().address(), "shop:", Duration.ofSeconds(30)), one);
            LockHandle held = one.lock("payment").tryAcquire("7").orElseThrow();
            await("it is held in both places for longer than the former lease")
                    .during(shorter.multipliedBy(3))
                    .atMost(20, TimeUnit.SECONDS)
                    .until(() -> redis.exists(FORMER));
            assertThat(held.isHeld()).isTrue();
        }
    }

    @Test
    void inAnotherRedisLocksWaitForLeasesOfTheUnreachableOne() throws IOException {
        RedisServers.Server gone = REDIS.servers().primary();
        RedisServers.Server next = REDIS.servers().primary();
        try (Redtier one = Redtier.builder()
                .commandTimeout(Duration.ofSeconds(1))
                .document(document(1, gone.address(), "catalog:"))
                .build()) {
            Instances.awaitConnected(one);
            try (Jedis redis = gone.connect()) {
                String json = new String(
                        PolicyDocuments.write(document(2, next.address(), "catalog:")), StandardCharsets.UTF_8);
                redis.set(KeySchema.policyKey(WORKLOAD), json);
                eventually("the newer document is taken").until(() -> {
                    redis.publish(KeySchema.policyChannel(WORKLOAD), "0");
                    return one.generation() == 2;
                });
                await("who has not heard of it takes the lock a lease later")
                        .pollDelay(LEASE)
                        .atMost(30, TimeUnit.SECONDS)
                        .until(() -> redis.set(
                                        FORMER,
                                        "other",
                                        SetParams.setParams().nx().px(LEASE.toMillis()))
                                != null);
            }
            long taken = System.nanoTime();
            gone.kill();
            // The previous location is also given up after a minute.
            await("the lock is given")
                    .atMost(30, TimeUnit.SECONDS)
                    .until(() -> one.lock("payment").tryAcquire("7").isPresent());
            assertThat(Duration.ofNanos(System.nanoTime() - taken))
                    .as("once whatever lease there was is over")
                    .isGreaterThan(LEASE.minusSeconds(1));
        }
    }
}
