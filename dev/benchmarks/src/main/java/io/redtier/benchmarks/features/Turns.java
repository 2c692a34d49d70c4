package io.redtier.benchmarks.features;

import io.redtier.benchmarks.CpuMeter;
import io.redtier.benchmarks.RedisProcess;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToDoubleFunction;
import redis.clients.jedis.Jedis;

/** Measures the rows of a caller, whose two sides take turns on an empty Redis. */
final class Turns implements AutoCloseable {
    private static final double TURN_NANOS = 30e6;
    private static final int MAX_GROWTH = 8;

    /** The cost of one call, with times in microseconds. */
    record Cost(double cpu, double redisCpu, double roundTrips) {}

    private final Caller caller;
    private final RedisProcess redis;
    private final Jedis control;
    private final List<List<Long>> counted;
    private final int[] counts;
    private final List<List<Cost>> costs = new ArrayList<>();

    /** {@code ours} and {@code theirs} are the processes whose CPU time counts, besides programs that the caller runs. */
    Turns(Caller caller, RedisProcess redis, List<Long> ours, List<Long> theirs) {
        this.caller = caller;
        this.redis = redis;
        control = redis.connect();
        counted = List.of(ours, theirs);
        counts = new int[2 * caller.rows().size()];
        for (int side = 0; side < counts.length; side++) {
            counts[side] = 1;
            costs.add(new ArrayList<>());
        }
    }

    /** Gives Redtier more turns if it has a sidecar, whose code also needs compiling. */
    void warmUp(int row, Duration time) throws IOException {
        int period = counted.getFirst().equals(counted.getLast()) ? 2 : 8;
        long start = System.nanoTime();
        for (int i = 0; System.nanoTime() - start < time.toNanos(); i++) {
            turn(2 * row + (i % period == 1 ? 1 : 0));
        }
    }

    /** Gives each side of a row one measured turn. The side that begins alternates. */
    void measure(int row) throws IOException {
        int first = costs.get(2 * row).size() % 2;
        for (int side : List.of(2 * row + first, 2 * row + 1 - first)) {
            costs.get(side).add(turn(side));
        }
    }

    /** Returns the median costs of Redtier and of the peer. */
    List<Cost> medians(int row) {
        return costs.subList(2 * row, 2 * row + 2).stream()
                .map(all ->
                        new Cost(median(all, Cost::cpu), median(all, Cost::redisCpu), median(all, Cost::roundTrips)))
                .toList();
    }

    /** Runs one turn, and adjusts the number of calls in the side's next turn. */
    private Cost turn(int side) throws IOException {
        int count = counts[side];
        control.flushAll();
        long start = System.nanoTime();
        caller.prepare(side, count);
        long preparation = System.nanoTime() - start;
        long replies = replies();
        long programs = caller.nanosOfPrograms();
        CpuMeter cpu = new CpuMeter(counted.get(side % 2));
        CpuMeter redisCpu = new CpuMeter(List.of(redis.pid()));
        start = System.nanoTime();
        caller.run();
        long elapsed = System.nanoTime() - start;
        long redisNanos = redisCpu.nanos();
        long nanos = cpu.nanos() + caller.nanosOfPrograms() - programs;
        double growth = Math.min(MAX_GROWTH, TURN_NANOS / Math.max(elapsed, preparation / 2));
        counts[side] = (int) Math.max(1, count * growth);
        // One reply is that of the first INFO.
        return new Cost(nanos / 1e3 / count, redisNanos / 1e3 / count, (replies() - replies - 1.0) / count);
    }

    private long replies() {
        return statistic(control, "total_writes_processed");
    }

    static long statistic(Jedis redis, String name) {
        return Long.parseLong(redis.info("stats").replaceFirst("(?s).*\n" + name + ":(\\d+).*", "$1"));
    }

    private static double median(List<Cost> costs, ToDoubleFunction<Cost> part) {
        return costs.stream().mapToDouble(part).sorted().toArray()[costs.size() / 2];
    }

    @Override
    public void close() {
        control.close();
    }
}
