package io.redtier.operator.rediscluster.memory;

import io.javaoperatorsdk.operator.api.reconciler.Context;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The last result of each kind of {@link Computation} for one RedisCluster. Comparing inputs is cheap, because informers
 * return the same instance until an object changes. Thread-safe.
 */
public final class LastResults {

    /**
     * A pure function together with all its arguments, as a record. Neither the arguments nor the result may be changed
     * later.
     */
    public interface Computation<T> {
        T compute();
    }

    /** A reconciliation's context that has the results of earlier reconciliations. */
    public interface Holder {
        LastResults lastResults();
    }

    private record Result(Computation<?> computation, Object value) {}

    private final Map<Class<?>, Result> byKind = new ConcurrentHashMap<>();

    /** Returns the result of {@code computation}, which runs only if it differs from the last one of its kind. */
    public static <T> T of(Context<?> context, Computation<T> computation) {
        return context instanceof Holder holder ? holder.lastResults().get(computation) : computation.compute();
    }

    @SuppressWarnings("unchecked") // Equal computations have the same type of result.
    <T> T get(Computation<T> computation) {
        Result last = byKind.get(computation.getClass());
        T value = last != null && last.computation().equals(computation) ? (T) last.value() : computation.compute();
        // Also after a hit, so that the next comparison finds identical instances.
        byKind.put(computation.getClass(), new Result(computation, value));
        return value;
    }
}
