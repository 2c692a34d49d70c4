package io.redtier.benchmarks.rediscluster;

import io.redtier.benchmarks.RedisProcess;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Pipeline;
import redis.clients.jedis.exceptions.JedisException;

/**
 * The write load of a migration. One client overwrites up to 5,000 keys per second on the source. Another increments a
 * counter every millisecond, and moves to the target as soon as the source rejects it and the target accepts it.
 */
final class MigrationWriters {
    static final String COUNTER = "acknowledged";

    private static final int BATCH = 20;
    private static final long BATCH_NANOS = TimeUnit.MILLISECONDS.toNanos(4);
    private static final long COUNTER_NANOS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(10);
    private static final int TIMEOUT_MILLIS = 30_000;

    private final RedisProcess source;
    private final int keys;
    private final List<Thread> threads;
    private final AtomicLong acknowledged = new AtomicLong();
    private final AtomicLong longestGap = new AtomicLong();
    private volatile Supplier<Jedis> target;
    private volatile boolean moved;
    private volatile boolean stopped;

    MigrationWriters(RedisProcess source, int keys) {
        this.source = source;
        this.keys = keys;
        threads = List.of(new Thread(this::overwrite), new Thread(this::count));
        threads.forEach(Thread::start);
    }

    private Jedis connectToSource() {
        return new Jedis(source.host(), source.port(), TIMEOUT_MILLIS);
    }

    private void overwrite() {
        String value = "0123456789".repeat(10);
        int next = 0;
        try (Jedis jedis = connectToSource()) {
            while (!stopped) {
                try (Pipeline pipeline = jedis.pipelined()) {
                    for (int i = 0; i < BATCH; i++) {
                        next = (next + 7919) % keys;
                        pipeline.set("order-" + next, value);
                    }
                }
                LockSupport.parkNanos(BATCH_NANOS);
            }
        }
    }

    private void count() {
        Jedis jedis = null;
        boolean onTarget = false;
        long last = System.nanoTime();
        while (!stopped) {
            try {
                if (jedis == null) {
                    jedis = onTarget ? target.get() : connectToSource();
                }
                jedis.incr(COUNTER);
                long now = System.nanoTime();
                longestGap.accumulateAndGet(now - last, Math::max);
                last = now;
                acknowledged.incrementAndGet();
                moved = onTarget;
                LockSupport.parkNanos(COUNTER_NANOS);
            } catch (JedisException e) {
                if (jedis != null) {
                    jedis.close();
                    jedis = null;
                }
                onTarget = moved || (!onTarget && target != null);
                LockSupport.parkNanos(RETRY_NANOS);
            }
        }
        if (jedis != null) {
            jedis.close();
        }
    }

    /** Names the target, and starts to measure the pause. */
    void expectCutOver(Supplier<Jedis> connection) {
        target = connection;
        longestGap.set(0);
    }

    boolean hasMoved() {
        return moved;
    }

    /** Returns the longest time between two acknowledged increments. */
    double longestPauseSeconds() {
        return longestGap.get() / 1e9;
    }

    /** Stops writing, and returns the number of acknowledged increments. */
    long stop() throws InterruptedException {
        stopped = true;
        for (Thread thread : threads) {
            thread.join();
        }
        return acknowledged.get();
    }
}
