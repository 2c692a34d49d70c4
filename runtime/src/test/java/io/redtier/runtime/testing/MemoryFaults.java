package io.redtier.runtime.testing;

import io.redtier.runtime.protocol.InfoReply;
import io.redtier.testredis.RedisServers;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import redis.clients.jedis.Jedis;

/** Disturbs the memory of a real Redis every few milliseconds, until it is closed. */
public final class MemoryFaults implements AutoCloseable {
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
    private final Future<?> running;
    private final Jedis redis;

    private MemoryFaults(RedisServers.Server server, long millis, BiConsumer<Jedis, Random> step) {
        Random random = new Random(1);
        redis = server.connect();
        running = thread.scheduleWithFixedDelay(() -> step.accept(redis, random), 0, millis, TimeUnit.MILLISECONDS);
    }

    /** Redis alternates between being full, having only its reserve left, and having room. */
    public static MemoryFaults filling(RedisServers.Server server) {
        return new MemoryFaults(server, 15, (redis, random) -> {
            long[] limits = {1, used(redis) * 105 / 100, used(redis) * 2};
            limit(redis, limits[random.nextInt(limits.length)]);
        });
    }

    /** Redis loses random keys of every kind, as with {@code allkeys-random}. */
    public static MemoryFaults evicting(RedisServers.Server server) {
        try (Jedis redis = server.connect()) {
            allowEviction(redis);
        }
        return new MemoryFaults(server, 5, (redis, random) -> {
            byte[] key = redis.randomBinaryKey();
            if (key != null) {
                redis.del(key);
            }
        });
    }

    /** Gives Redis a policy that evicts, and so much memory that only the test removes keys. */
    public static void allowEviction(Jedis redis) {
        redis.configSet("maxmemory-policy", "allkeys-random");
        limit(redis, 1L << 32);
    }

    /** Restores the default memory settings. */
    public static void reset(Jedis redis) {
        limit(redis, 0);
        redis.configSet("maxmemory-policy", "noeviction");
    }

    public static long used(Jedis redis) {
        return InfoReply.parse(redis.info("memory")).number("used_memory");
    }

    /** Sets {@code maxmemory}: 1 makes Redis full, and 0 removes the limit. */
    public static void limit(Jedis redis, long bytes) {
        redis.configSet("maxmemory", Long.toString(bytes));
    }

    /** Leaves about 5% of {@code maxmemory}, which is more than the buffers of clients need. */
    public static void reachReserve(Jedis redis) {
        redis.setrange("ballast", 60 << 20, "x");
        limit(redis, used(redis) * 105 / 100);
    }

    @Override
    public void close() {
        boolean failed = !running.cancel(false);
        CompletableFuture.runAsync(() -> reset(redis), thread).join();
        redis.close();
        thread.shutdown();
        if (failed) {
            throw new AssertionError("the fault has stopped early: " + running);
        }
    }
}
