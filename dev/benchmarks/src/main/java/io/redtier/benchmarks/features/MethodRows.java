package io.redtier.benchmarks.features;

import static io.redtier.benchmarks.features.Rows.require;

import io.redtier.benchmarks.features.Rows.Side;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntConsumer;

/** The rows of annotated methods, which Spring and Quarkus have in common. */
public final class MethodRows {
    private static final String COMMANDS = "total_commands_processed";
    private static final AtomicInteger RUNS = new AtomicInteger();

    private MethodRows() {}

    /** Each annotated method calls this, so that a row can verify whether the method's body ran. */
    public static <T> T ran(T result) {
        RUNS.incrementAndGet();
        return result;
    }

    /** Adds a hit and a miss. The methods take a key. */
    public static void addCached(Rows rows, String input, IntConsumer ours, IntConsumer theirs) {
        rows.add("hit, " + input, cached(ours, true), cached(theirs, true));
        rows.add("miss, " + input, cached(ours, false), cached(theirs, false));
    }

    /**
     * Adds only a miss, and does not require a hit before it. Emptying Redis removes the record of invalidated tags, and
     * an instance that notices this loads its tagged values again.
     */
    public static void addTagged(Rows rows, String input, IntConsumer ours, IntConsumer theirs) {
        rows.add("miss, " + input, _ -> i -> call(ours, i, 1), cached(theirs, false));
    }

    /** Adds a {@code @Locked} and a {@code @RateLimited} method. */
    public static void addGuarded(Rows rows, IntConsumer locked, IntConsumer limited) {
        PlainJedis peer = new PlainJedis();
        rows.add(
                "@Locked",
                "Jedis",
                guarded(locked, peer),
                _ -> i -> peer.lock("key" + i).run());
        rows.add("@RateLimited", "Jedis", guarded(limited, peer), _ -> i -> peer.checkLimit("key" + i));
    }

    private static Side cached(IntConsumer method, boolean hits) {
        return _ -> {
            call(method, 0, 1);
            call(method, 0, 0);
            return hits ? _ -> call(method, 0, 0) : i -> call(method, i + 1, 1);
        };
    }

    private static Side guarded(IntConsumer method, PlainJedis peer) {
        return _ -> {
            // An annotation that has no effect would send no command, and only the first INFO would count.
            long before = Turns.statistic(peer.jedis, COMMANDS);
            call(method, 0, 1);
            require(Turns.statistic(peer.jedis, COMMANDS) > before + 1);
            return i -> call(method, i + 1, 1);
        };
    }

    private static void call(IntConsumer method, int key, int runs) {
        int before = RUNS.get();
        method.accept(key);
        require(RUNS.get() == before + runs);
    }
}
