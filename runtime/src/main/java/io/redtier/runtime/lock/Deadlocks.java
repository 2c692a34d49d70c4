package io.redtier.runtime.lock;

import static io.redtier.runtime.redis.script.ScriptValues.bytes;

import io.redtier.runtime.LockNotAcquiredException;
import io.redtier.runtime.async.AsyncOperations;
import io.redtier.runtime.redis.RedisConnection.Repeat;
import io.redtier.runtime.redis.script.Script;
import io.redtier.runtime.redis.script.ScriptCall;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Detects owners that wait for each other's locks, in any process. A waiting owner records in Redis, next to each of its locks,
 * which lock it waits for, and follows the records of the other owners. In a cycle, only the wait with the highest random ID
 * fails. Thread-safe.
 */
public final class Deadlocks {
    private static final Logger LOG = LoggerFactory.getLogger(Deadlocks.class);
    private static final Script RECORD = Script.load("lock_wait");

    /** A shorter wait costs no call to Redis. */
    private static final Duration INTERVAL = Duration.ofMillis(300);

    private static final Duration RECORD_TTL = Duration.ofSeconds(3);

    /** One key of a lock. */
    public record Key(String lock, String key) {}

    private final Function<String, LeaseLock> locks;
    private final AsyncOperations operations;

    /** @param locks returns the lock of a name */
    public Deadlocks(Function<String, LeaseLock> locks, AsyncOperations operations) {
        this.locks = locks;
        this.operations = operations;
    }

    /**
     * Fails a wait with a {@link LockNotAcquiredException} if that resolves a deadlock.
     *
     * @param held returns the keys that the waiting owner cannot release during the wait
     */
    public void watch(CompletableFuture<?> wait, Key wanted, Supplier<Set<Key>> held) {
        if (!wait.isDone()) {
            new Watch(wait, wanted, held).checkLater();
        }
    }

    private CompletableFuture<Object> call(Key key, byte[]... arguments) {
        return operations.run(() -> {
            LockKey lock = locks.apply(key.lock()).location(key.key()).lock();
            ScriptCall call = new ScriptCall(RECORD, List.of(lock.key() + ":wait1"), List.of(arguments), null);
            return operations.calls().eval(lock.redis(), call, Repeat.SAFE);
        });
    }

    /** Runs one step at a time, so that the deletion of the records follows their last write. */
    private final class Watch {
        private final CompletableFuture<?> wait;
        private final Key wanted;
        private final Supplier<Set<Key>> held;
        private final Set<Key> recorded = new HashSet<>();
        private final String id = UUID.randomUUID().toString();
        private CompletableFuture<Void> lastStep = CompletableFuture.completedFuture(null);
        private Future<?> timer;

        Watch(CompletableFuture<?> wait, Key wanted, Supplier<Set<Key>> held) {
            this.wait = wait;
            this.wanted = wanted;
            this.held = held;
        }

        synchronized void checkLater() {
            if (wait.isDone()) {
                return;
            }
            boolean first = timer == null;
            timer = operations.after(INTERVAL, () -> {
                Future<?> unused = then(this::check).thenRun(this::checkLater);
            });
            if (first) {
                Future<?> unused = wait.whenComplete((result, failure) -> end());
            }
        }

        private synchronized void end() {
            if (timer != null) {
                timer.cancel(false);
            }
            Future<?> unused = then(() -> write(recorded, Duration.ZERO));
        }

        private synchronized CompletableFuture<Void> then(Supplier<CompletableFuture<Void>> step) {
            lastStep = lastStep.thenComposeAsync(previous -> step.get(), operations.callbacks())
                    .exceptionally(failure -> {
                        LOG.debug("could not check the wait for lock \"{}\" for a deadlock", wanted.lock(), failure);
                        return null;
                    });
            return lastStep;
        }

        private CompletableFuture<Void> check() {
            Set<Key> own = held.get();
            if (own.isEmpty() || wait.isDone()) {
                return CompletableFuture.completedFuture(null);
            }
            recorded.addAll(own);
            return write(own, RECORD_TTL).thenCompose(written -> follow(wanted, own, new HashSet<>()));
        }

        private CompletableFuture<Void> write(Set<Key> keys, Duration ttl) {
            byte[] value = bytes(id + "\n" + wanted.lock() + "\n" + wanted.key());
            return CompletableFuture.allOf(keys.stream()
                    .map(key -> call(key, value, bytes(ttl.toMillis())))
                    .toArray(CompletableFuture<?>[]::new));
        }

        private CompletableFuture<Void> follow(Key key, Set<Key> own, Set<Key> visited) {
            return call(key).thenCompose(reply -> {
                String[] record = reply instanceof byte[] value
                        ? new String(value, StandardCharsets.UTF_8).split("\n", 3)
                        : new String[0];
                if (record.length == 3 && record[0].compareTo(id) < 0 && visited.add(key)) {
                    Key next = new Key(record[1], record[2]);
                    if (!own.contains(next)) {
                        return follow(next, own, visited);
                    }
                    wait.completeExceptionally(
                            LockNotAcquiredException.deadlock(wanted.lock(), wanted.key(), next.lock(), next.key()));
                }
                return CompletableFuture.completedFuture(null);
            });
        }
    }
}
