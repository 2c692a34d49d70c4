package io.redtier.runtime;

import static io.redtier.runtime.testing.Documents.CLUSTER;
import static io.redtier.runtime.testing.Documents.WORKLOAD;
import static io.redtier.runtime.testing.Documents.lock;
import static io.redtier.runtime.testing.Documents.standalone;
import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.testing.Instances;
import io.redtier.runtime.testing.OneRedis;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.args.ClientPauseMode;

/** Interrupted threads and errors of the application must not affect the calls of other threads. */
@Timeout(300)
class InterruptedCallersIT {
    @RegisterExtension
    static final OneRedis REDIS = new OneRedis();

    private static PolicyDocument document(Duration lease) {
        return PolicyDocument.of(
                        WORKLOAD,
                        Map.of(CLUSTER, standalone(REDIS.server().address())),
                        Map.of(),
                        Map.of("payment", lock(lease, Duration.ZERO, true)),
                        Map.of())
                .withGeneration(1);
    }

    @Test
    void anInterruptWhileWaitingForAConnectionAffectsNoOtherCaller() throws Exception {
        try (Redtier redtier = Instances.patient()
                        .document(document(Duration.ofMinutes(1)))
                        .sharedRoundTrips(false)
                        .maxConnections(1)
                        .build();
                Jedis redis = REDIS.server().connect()) {
            Instances.awaitConnected(redtier);
            redtier.lock("payment").tryAcquire("first").orElseThrow().close();
            Set<String> connections = connections(redis);
            redis.clientPause(20_000, ClientPauseMode.WRITE);
            List<Thread> threads = new ArrayList<>();
            for (int i = 0; i < 40; i++) {
                String key = "busy-" + i;
                Thread thread = new Thread(() -> redtier.lock("payment").tryAcquire(key));
                thread.setUncaughtExceptionHandler((one, e) -> {});
                thread.start();
                threads.add(thread);
            }
            eventually("they wait").until(() -> threads.stream()
                    .allMatch(thread -> thread.getState() == Thread.State.TIMED_WAITING
                            || thread.getState() == Thread.State.RUNNABLE));
            threads.forEach(Thread::interrupt);
            redis.clientUnpause();
            for (Thread thread : threads) {
                thread.join(60_000);
            }
            assertThat(redtier.lock("payment").tryAcquire("7")).isPresent();
            assertThat(connections(redis)).as("nobody gave them up").containsAll(connections);
        }
    }

    private static Set<String> connections(Jedis redis) {
        return redis.clientList()
                .lines()
                .filter(line -> line.contains(" name=redtier "))
                .map(line -> line.substring(0, line.indexOf(' ')))
                .collect(Collectors.toSet());
    }

    /** The system's time, but for some errors that it throws where leases are prolonged. */
    private record FailingTime(AtomicInteger errors) implements Time {
        @Override
        public Clock clock() {
            return Time.system().clock();
        }

        @Override
        public long nanoTime() {
            if (Thread.currentThread().getName().startsWith("redtier-lock") && errors.getAndDecrement() > 0) {
                throw new StackOverflowError("of the test");
            }
            return System.nanoTime();
        }

        @Override
        public ScheduledExecutorService scheduler(String name, int threads) {
            return Time.system().scheduler(name, threads);
        }
    }

    @Test
    void anErrorEndsNeitherRenewalsNorLostLockCallbacks() {
        AtomicInteger errors = new AtomicInteger();
        AtomicBoolean lost = new AtomicBoolean();
        try (Redtier redtier = Instances.patient()
                        .time(new FailingTime(errors))
                        .document(document(Duration.ofSeconds(3)))
                        .build();
                Jedis redis = REDIS.server().connect()) {
            LockHandle held = redtier.lock("payment").tryAcquire("7").orElseThrow();
            held.onLost(() -> lost.set(true));
            errors.set(3);
            await("longer than a lease")
                    .during(Duration.ofMillis(3300))
                    .atMost(Duration.ofSeconds(10))
                    .until(held::isHeld);
            assertThat(errors.get()).as("errors that are still to come").isLessThanOrEqualTo(0);
            redis.del("catalog:lock:payment:{7}");
            eventually("the owner is told").untilTrue(lost);
        }
    }

    /**
     * A socket is closed under a virtual thread that is interrupted, and so would be the calls of all that share it.
     */
    @Test
    void anInterruptedVirtualThreadLosesNoCallButItsOwn() throws Exception {
        AtomicInteger taken = new AtomicInteger();
        AtomicBoolean over = new AtomicBoolean();
        java.util.Queue<RuntimeException> failures = new ConcurrentLinkedQueue<>();
        try (Redtier redtier =
                Instances.patient().document(document(Duration.ofMinutes(1))).build()) {
            Instances.awaitConnected(redtier);
            List<Thread> victims = new ArrayList<>();
            for (int i = 0; i < 60; i++) {
                boolean victim = i % 2 == 0;
                String key = "virtual-" + i;
                Runnable work = () -> {
                    while (!over.get()) {
                        try {
                            redtier.lock("payment").tryAcquire(key).ifPresent(LockHandle::close);
                            taken.addAndGet(victim ? 0 : 1);
                        } catch (RuntimeException e) {
                            failures.addAll(victim ? List.of() : List.of(e));
                        }
                    }
                };
                Thread thread = Thread.startVirtualThread(work);
                if (victim) {
                    victims.add(thread);
                }
            }
            eventually("the others are at work")
                    .pollInterval(Duration.ofMillis(2))
                    .until(() -> {
                        victims.forEach(Thread::interrupt);
                        return taken.get() > 5000 || !failures.isEmpty();
                    });
            over.set(true);
            assertThat(failures).isEmpty();
        }
    }
}
