package io.redtier.testredis;

import java.time.Duration;
import java.util.concurrent.Callable;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.awaitility.core.ThrowingRunnable;

/**
 * The waits of all tests. A test of a promised time uses Awaitility with its own limit instead, and so does a test whose state would
 * also arrive for the wrong reason within {@link #LIMIT}, such as through a TTL.
 */
public final class Waits {

    /** Only detects a hang. {@code -Dtest.wait.seconds} overrides it. */
    public static final Duration LIMIT = Duration.ofSeconds(Long.getLong("test.wait.seconds", 180));

    private Waits() {}

    /**
     * Waits for a state that must arrive. With {@code untilAsserted} or {@code until(value, predicate)}, a failure shows what the wait
     * last saw.
     */
    public static ConditionFactory eventually() {
        return Awaitility.await().atMost(LIMIT);
    }

    /** Like {@link #eventually()}; a failure also names the state. */
    public static ConditionFactory eventually(String state) {
        return eventually().alias(state);
    }

    /**
     * Checks a guarantee repeatedly, and fails at its first violation. A stalled system violates nothing, so the window stays open
     * until {@code work}, a count of operations, has grown.
     */
    public static void throughout(Duration window, Callable<? extends Number> work, ThrowingRunnable guarantee) {
        long before =
                eventually().pollDelay(Duration.ZERO).until(work, count -> true).longValue();
        long end = System.nanoTime() + window.toNanos();
        Callable<Long> done = () -> {
            boolean isOver = System.nanoTime() - end >= 0;
            long count = isOver ? work.call().longValue() - before : 0;
            check(guarantee);
            return count;
        };
        eventually("work in the window").atMost(window.plus(LIMIT)).until(done, count -> count > 0);
    }

    private static void check(ThrowingRunnable guarantee) throws Exception {
        try {
            guarantee.run();
        } catch (Exception | Error e) {
            throw e;
        } catch (Throwable e) {
            throw new AssertionError(e);
        }
    }
}
