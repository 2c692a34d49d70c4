package io.redtier.operator.rediscluster.chaos;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.redtier.operator.rediscluster.ClusterUnderTest;
import io.redtier.runtime.Decision;
import io.redtier.runtime.LockHandle;
import io.redtier.runtime.Lookup;
import io.redtier.runtime.NewJob;
import io.redtier.runtime.Queue;
import io.redtier.runtime.Redtier;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntConsumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jboss.logging.Logger;

/** Calls the library's features from two instances, with one thread per feature, and checks every result. */
final class LibraryLoad implements AutoCloseable {
    /** A key in the slot of the queue. */
    static final String QUEUE_KEY = "{jobs}";

    private static final Logger LOG = Logger.getLogger(LibraryLoad.class);
    private static final int BACKLOG = 20_000;
    private static final int KEYS = 50;
    private static final Duration PACE = Duration.ofMillis(20);

    private final LibraryWorkload workload;
    private final Redtier first;
    private final Redtier second;
    private final Queue<Integer> queue;
    private final List<LockHandle> held;
    private final List<Thread> threads = new ArrayList<>();
    private final Map<String, Integer> rounds = new ConcurrentHashMap<>();
    private final Map<Integer, Integer> jobRuns = new ConcurrentHashMap<>();
    private final long[] fencingTokens = new long[KEYS];
    private final List<String> failures = new CopyOnWriteArrayList<>();
    private volatile boolean stopped;

    LibraryLoad(ClusterUnderTest shop, Path binding) throws IOException {
        workload = new LibraryWorkload(shop, binding);
        first = workload.start();
        second = workload.start();
        queue = first.queue("jobs", Integer.class);
        queue.addAll(Stream.generate(() -> NewJob.of(-1).after(Duration.ofHours(1)))
                .limit(BACKLOG)
                .toList());
        second.queue("jobs", Integer.class).work(job -> jobRuns.merge(job.payload(), 1, Integer::sum));
        held = IntStream.range(0, KEYS)
                .mapToObj(i -> first.lock("payment").acquire("held-" + i))
                .toList();
        repeat("queue", queue::add);
        repeat("near cache", this::replaceValue);
        repeat("tags", this::invalidateTag);
        repeat("replica reads", this::readFromReplica);
        repeat("lock", this::lock);
        repeat("limit", this::countRequest);
        awaitCalls();
    }

    private void replaceValue(int round) {
        assertThat(first.cache("near", Integer.class).put(key(round), round))
                .as("stored")
                .isTrue();
        awaitValue(round, () -> second.cache("near", Integer.class).get(key(round), key -> -1));
    }

    private void invalidateTag(int round) {
        assertThat(first.invalidateTags(List.of(key(round)))).as("invalidated").isTrue();
        awaitValue(
                round,
                () -> second.cache("tagged", Integer.class).tagged(key(round)).get(key(round), key -> round));
    }

    /** The near caches do not expire during a test, so a missed invalidation fails here. */
    private static void awaitValue(int expected, Supplier<Lookup<Integer>> lookup) {
        await("the other instance sees the change")
                .atMost(Duration.ofSeconds(20)) // a later reconnection could also clear the near cache
                .pollInSameThread()
                .dontCatchUncaughtExceptions()
                .pollInterval(PACE)
                .until(() -> lookup.get().value(), value -> value == expected);
    }

    /** Only the first read of each key may load. */
    private void readFromReplica(int round) {
        assertThat(second.cache("replicated", Integer.class)
                        .get(key(round), key -> round)
                        .value())
                .isEqualTo(round % KEYS);
    }

    private void lock(int round) {
        try (LockHandle lock = first.lock("payment").acquire(key(round))) {
            assertThat(second.lock("payment").tryAcquire(key(round))).isEmpty();
            long token = lock.fencingToken().orElseThrow();
            assertThat(token).isGreaterThan(fencingTokens[round % KEYS]);
            fencingTokens[round % KEYS] = token;
        }
    }

    private void countRequest(int round) {
        Decision decision = first.limiter().check("per-ip", key(round), 1);
        assertThat(decision.degraded()).as("decided without Redis").isFalse();
        assertThat(decision.limits().get(0).remaining()).isEqualTo(9999 - round / KEYS);
    }

    private static String key(int round) {
        return "key-" + round % KEYS;
    }

    private void repeat(String feature, IntConsumer call) {
        rounds.put(feature, 0);
        Thread thread = new Thread(() -> {
            try {
                for (int round = 0; !stopped; round++) {
                    call.accept(round);
                    rounds.put(feature, round + 1);
                    LockSupport.parkNanos(PACE.toNanos());
                }
            } catch (RuntimeException | AssertionError e) {
                LOG.errorf(e, "A call of %s has failed", feature);
                failures.add(feature + " at " + Instant.now() + ": " + e);
            }
        });
        threads.add(thread);
        thread.start();
    }

    /** Waits until every feature has used each of its keys again, and fails if any call has failed. */
    void awaitCalls() {
        Map.copyOf(rounds).forEach((feature, before) -> eventually("calls of " + feature)
                .until(() -> rounds.get(feature) > before + KEYS || !failures.isEmpty()));
        assertThat(failures).as("failed calls").isEmpty();
    }

    /** Stops the calls, and checks their effects. */
    void assertNothingFailedOrLost() {
        stop();
        LOG.infof("Rounds of calls: %s", rounds);
        assertThat(failures).as("failed calls").isEmpty();
        assertThat(held).allMatch(LockHandle::isHeld);
        eventually("every job has run").until(jobRuns::size, rounds.get("queue")::equals);
        assertThat(Set.copyOf(jobRuns.values())).as("runs per job").containsOnly(1);
        assertThat(queue.stats().delayed()).isEqualTo(BACKLOG);
    }

    private void stop() {
        stopped = true;
        eventually("the calls end").until(() -> threads.stream().noneMatch(Thread::isAlive));
    }

    @Override
    public void close() {
        try (workload) {
            stop();
        }
    }
}
