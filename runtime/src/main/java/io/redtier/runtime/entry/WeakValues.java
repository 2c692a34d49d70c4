package io.redtier.runtime.entry;

import com.github.benmanes.caffeine.cache.Caffeine;
import java.util.concurrent.ConcurrentMap;

/** Creates maps for shared state that must be unique while it is in use, and may be collected afterwards. */
public final class WeakValues {
    private WeakValues() {}

    /** Returns a map that drops each value to which nothing else refers. */
    public static <K, V> ConcurrentMap<K, V> map() {
        return Caffeine.newBuilder()
                .weakValues()
                .executor(Runnable::run)
                .<K, V>build()
                .asMap();
    }
}
