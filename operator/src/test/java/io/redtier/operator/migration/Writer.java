package io.redtier.operator.migration;

import static io.redtier.operator.migration.MigrationFixture.on;
import static io.redtier.operator.migration.MigrationFixture.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.testredis.RedisProcess;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Transaction;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.params.SetParams;

/** Increments a counter by command, script and transaction, and toggles a lock, until the server rejects a write. */
final class Writer {

    private final String counter;
    private final AtomicLong acknowledged = new AtomicLong();
    private final CompletableFuture<Void> running;
    private volatile boolean stopped;
    private volatile String rejection = "";

    Writer(RedisProcess redis, String tag) {
        counter = "{" + tag + "}:counter";
        running = CompletableFuture.runAsync(() -> write(redis), task -> new Thread(task).start());
        until(acknowledged::get, count -> count > 20);
    }

    private void write(RedisProcess redis) {
        try (Jedis jedis = redis.connect()) {
            for (int i = 0; !stopped; i++) {
                try {
                    acknowledged.set(increment(jedis, i));
                    if (i % 2 == 0) {
                        jedis.set(
                                counter + ":lock", "held", SetParams.setParams().ex(600));
                    } else {
                        jedis.del(counter + ":lock");
                    }
                } catch (JedisDataException e) {
                    rejection = e.getMessage();
                    LockSupport.parkNanos(2_000_000);
                }
                LockSupport.parkNanos(100_000);
            }
        }
    }

    private long increment(Jedis jedis, int round) {
        if (round % 3 == 0) {
            return jedis.incr(counter);
        }
        if (round % 3 == 1) {
            return (Long) jedis.eval("return redis.call('incr', KEYS[1])", 1, counter);
        }
        Transaction transaction = jedis.multi();
        transaction.incr(counter);
        return (Long) transaction.exec().get(0);
    }

    void stop() {
        stopped = true;
        running.join();
    }

    void awaitMoreWrites() {
        long before = acknowledged.get();
        until(acknowledged::get, count -> count > before + 1);
    }

    /** Asserts that the source now rejects this writer, and that the copy has exactly its acknowledged writes. */
    void assertNothingLostOn(RedisProcess copy) {
        rejection = "";
        until(() -> rejection, error -> error.contains("NOREPLICAS"));
        stop();
        String copied = on(copy, jedis -> jedis.get(counter));
        assertThat(copied).isEqualTo(Long.toString(acknowledged.get()));
    }
}
