package io.redtier.operator.rediscluster.memory;

import jakarta.inject.Singleton;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * Holds one state object per RedisCluster, and drops it when the RedisCluster is deleted. A step that needs to remember
 * something takes a {@link Slot} instead of keeping a map, so it needs no cleanup code. Thread-safe.
 */
// Not @ApplicationScoped: such beans are destroyed when leadership ends, but the reconciler and its slots are kept.
@Singleton
public final class ClusterMemory {

    private final Map<String, Map<Slot<?>, Object>> stateByUid = new ConcurrentHashMap<>();

    /** Returns a new slot, which holds at most one value per RedisCluster. */
    public <T> Slot<T> slot() {
        return new Slot<>();
    }

    /** Drops everything that is remembered about a deleted RedisCluster. */
    public void drop(String uid) {
        stateByUid.remove(uid);
    }

    /** One value per RedisCluster, by UID. The methods behave like those of {@link ConcurrentHashMap}. */
    public final class Slot<T> {

        private Slot() {}

        public T get(String uid) {
            Map<Slot<?>, Object> state = stateByUid.get(uid);
            return state == null ? null : cast(state.get(this));
        }

        public T getOrDefault(String uid, T fallback) {
            T value = get(uid);
            return value == null ? fallback : value;
        }

        public T put(String uid, T value) {
            return cast(state(uid).put(this, value));
        }

        public void remove(String uid) {
            Map<Slot<?>, Object> state = stateByUid.get(uid);
            if (state != null) {
                state.remove(this);
            }
        }

        public T computeIfAbsent(String uid, Function<String, T> create) {
            return update(uid, value -> value == null ? create.apply(uid) : value);
        }

        /** The function must not use another slot. */
        public T compute(String uid, BiFunction<String, T, T> change) {
            return update(uid, value -> change.apply(uid, value));
        }

        public T merge(String uid, T added, BiFunction<T, T, T> combine) {
            return update(uid, value -> value == null ? added : combine.apply(value, added));
        }

        private T update(String uid, UnaryOperator<T> change) {
            return cast(state(uid).compute(this, (slot, value) -> change.apply(cast(value))));
        }

        private Map<Slot<?>, Object> state(String uid) {
            return stateByUid.computeIfAbsent(uid, absent -> new ConcurrentHashMap<>());
        }

        @SuppressWarnings("unchecked") // Only this slot writes under its key.
        private T cast(Object value) {
            return (T) value;
        }
    }
}
