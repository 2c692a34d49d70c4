package io.redtier.operator.threads;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.threads.FairQueue.Lane;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.eclipse.microprofile.config.inject.ConfigProperty;

/**
 * Shares the reconciliation threads of all controllers between namespaces, by the rules of {@link FairQueue}. An object that
 * has to wait returns its thread to the SDK, and is woken when a thread is reserved for it. Thread-safe.
 *
 * <p>Of the 32 threads, one namespace gets at most 16. Every kind except RedisCluster leaves a quarter of that share
 * to the namespace's other kinds, so that unresponsive ExternalRedis servers do not block its repairs. Sampling and
 * cleanup have separate threads in {@link SharedExecutor}s, with the same limit of one half.
 */
@Singleton
public class NamespaceShares {

    /** A woken object never comes if it is deleted meanwhile, or if its controller stops. */
    private static final Duration RESERVATION = Duration.ofSeconds(5);

    private record Turn(Lane lane, String name) {}

    private final FairQueue<Turn> queue;
    private final LongSupplier nanos;
    private final Map<Turn, BooleanSupplier> wakers = new HashMap<>();
    private final Map<Turn, Long> reservedAt = new HashMap<>();

    @Inject
    public NamespaceShares(
            @ConfigProperty(name = "quarkus.operator-sdk.concurrent-reconciliation-threads") int threads) {
        this(threads, System::nanoTime);
    }

    NamespaceShares(int threads, LongSupplier nanos) {
        this.queue = new FairQueue<>(threads);
        this.nanos = nanos;
    }

    /** Returns the entry point for the controller of a kind. RedisClusters are the main kind, because of their repairs. */
    public <P extends HasMetadata> ControllerShare<P> of(Class<P> kind) {
        return new ControllerShare<>(this, kind == RedisCluster.class ? FairQueue.MAIN : kind.getName());
    }

    /**
     * Does the work for an object, or returns empty if the object has to wait.
     *
     * @param wake reconciles the object again, or returns false if that is impossible. Retrying on a timer would cost more
     *     than the work, because the SDK copies the object for each attempt
     */
    <T> Optional<T> use(Lane lane, String name, BooleanSupplier wake, Supplier<T> work) {
        Turn turn = new Turn(lane, name);
        Map<Turn, BooleanSupplier> due;
        boolean mayStart;
        synchronized (this) {
            mayStart = reservedAt.remove(turn) != null;
            if (!mayStart) {
                queue.add(lane, turn);
                wakers.put(turn, wake);
            }
            due = reserve();
            mayStart |= reservedAt.remove(turn) != null;
            due.remove(turn);
        }
        try {
            wake(due);
            return mayStart ? Optional.of(work.get()) : Optional.empty();
        } finally {
            if (mayStart) {
                wake(release(lane));
            }
        }
    }

    private synchronized Map<Turn, BooleanSupplier> release(Lane lane) {
        queue.release(lane);
        return reserve();
    }

    /** Reserves the free threads, so that no later arrival takes them. Returns the objects to wake. */
    private synchronized Map<Turn, BooleanSupplier> reserve() {
        long now = nanos.getAsLong();
        List.copyOf(reservedAt.keySet()).stream()
                .filter(turn -> now - reservedAt.get(turn) >= RESERVATION.toNanos())
                .forEach(this::cancel);
        Map<Turn, BooleanSupplier> due = new LinkedHashMap<>();
        for (Turn turn : queue.start()) {
            reservedAt.put(turn, now);
            due.put(turn, wakers.remove(turn));
        }
        return due;
    }

    private synchronized void cancel(Turn turn) {
        if (reservedAt.remove(turn) != null) {
            queue.release(turn.lane());
        }
    }

    /** Runs outside the lock, because waking takes locks of the SDK. */
    private void wake(Map<Turn, BooleanSupplier> first) {
        for (Map<Turn, BooleanSupplier> due = first; !due.isEmpty(); due = reserve()) {
            due.forEach((turn, waker) -> {
                if (!waker.getAsBoolean()) {
                    cancel(turn);
                }
            });
        }
    }
}
