package io.redtier.benchmarks;

import io.redtier.benchmarks.Load.Operation;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.locks.LockSupport;
import redis.clients.jedis.Jedis;

/**
 * A simulated network in front of a Redis. It runs in a separate process, so its CPU time does not count as the client's.
 *
 * @param redis the Redis, as clients reach it across the link
 * @param millis the added round-trip time
 */
public record Link(RedisProcess redis, int millis, long pid) {
    /** Starts a link, which exits when the processes are closed. */
    public static Link to(RedisProcess redis, int millis, Processes processes) throws IOException {
        int port = Processes.freePort();
        return new Link(redis.through(port), millis, startProxy(port, redis.port(), millis, processes));
    }

    static long startProxy(int port, int target, int millis, Processes processes) throws IOException {
        List<String> command = Processes.java(
                "-Xmx64m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                DelayingProxy.class.getName(),
                "" + port,
                "" + target,
                "" + 1000 * millis);
        return processes.start("link-" + millis, port, Map.of(), command);
    }

    /** Measures the median time of a PING. */
    public double roundTripMillis() {
        try (Jedis jedis = redis.connect()) {
            return medianMillis(random -> jedis.ping(), 1, Duration.ZERO, Duration.ofMillis(200));
        }
    }

    /**
     * Returns the median time of an operation, divided by that of a PING.
     *
     * @param rest the mean of each thread's random pause between operations
     */
    public double roundTrips(Operation operation, int threads, Duration rest, Duration time) {
        return medianMillis(operation, threads, rest, time) / roundTripMillis();
    }

    private static double medianMillis(Operation operation, int threads, Duration rest, Duration time) {
        List<Long> nanos = Collections.synchronizedList(new ArrayList<>());
        Load.run(
                random -> {
                    LockSupport.parkNanos(ThreadLocalRandom.current().nextLong(2 * rest.toNanos() + 1));
                    long start = System.nanoTime();
                    operation.run(random);
                    nanos.add(System.nanoTime() - start);
                },
                threads,
                time);
        return Contest.medianOf(nanos.stream().mapToDouble(one -> one / 1e6).toArray());
    }
}
