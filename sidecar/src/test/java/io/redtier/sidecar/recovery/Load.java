package io.redtier.sidecar.recovery;

import static io.redtier.testredis.Waits.eventually;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.awaitility.core.ThrowingRunnable;

/** Repeats each operation in its own thread, and keeps the latest results. */
final class Load implements AutoCloseable {
    private static final long PACE_MILLIS = 1000;

    private final Map<String, Result> results = new ConcurrentHashMap<>();
    private final List<Thread> threads = new ArrayList<>();
    private final long created = System.nanoTime();
    private final CountDownLatch stopped = new CountDownLatch(1);

    /** Uses a feature and throws unless it works completely, without a fallback. */
    interface Operation {
        /** @param value unique to this run */
        void run(String value) throws Exception;
    }

    /**
     * @param failure of the latest run; null after a success
     * @param lastSuccess the {@link System#nanoTime} at which the latest successful run began
     */
    private record Result(String failure, long lastSuccess) {}

    void add(String name, Operation operation) {
        results.put(name, new Result("has not run yet", created));
        Thread thread = new Thread(() -> repeat(name, operation), "load " + name);
        thread.setDaemon(true);
        threads.add(thread);
        thread.start();
    }

    private void repeat(String name, Operation operation) {
        try {
            long run = 0;
            do {
                results.put(name, attempt(operation, "value" + ++run, results.get(name)));
            } while (!stopped.await(PACE_MILLIS, TimeUnit.MILLISECONDS));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static Result attempt(Operation operation, String value, Result previous) {
        long started = System.nanoTime();
        try {
            operation.run(value);
            return new Result(null, started);
        } catch (Exception | AssertionError e) {
            return new Result(e.toString().replaceAll("\\s+", " "), previous.lastSuccess());
        }
    }

    /** Describes the operations without a successful run that began after the given {@link System#nanoTime}. */
    List<String> withoutSuccessSince(long nanos) {
        return describe(result -> result.lastSuccess() - nanos <= 0);
    }

    /** Describes the operations whose latest run has failed. */
    List<String> failing() {
        return describe(result -> result.failure() != null);
    }

    private List<String> describe(Predicate<Result> selected) {
        return results.entrySet().stream()
                .filter(entry -> selected.test(entry.getValue()))
                .map(entry -> entry.getKey() + ": "
                        + Objects.toString(entry.getValue().failure(), "has not completed"))
                .sorted()
                .toList();
    }

    /** Waits briefly for an effect that an operation has started. */
    static void soon(ThrowingRunnable assertion) {
        await().dontCatchUncaughtExceptions()
                .pollInSameThread()
                .pollDelay(Duration.ofMillis(20))
                .pollInterval(Duration.ofMillis(150))
                .atMost(Duration.ofSeconds(2))
                .untilAsserted(assertion);
    }

    @Override
    public void close() {
        stopped.countDown();
        eventually("the load has stopped").dontCatchUncaughtExceptions().until(() -> threads.stream()
                .noneMatch(Thread::isAlive));
    }
}
