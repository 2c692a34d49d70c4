package io.redtier.spring.cache;

import io.redtier.runtime.Redtier;
import io.redtier.runtime.document.CacheEntry;
import java.lang.ref.WeakReference;
import java.util.List;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.function.BooleanSupplier;

/**
 * Detects puts that follow an eviction in a cache with {@code onRedisFailure: Fail}, which may hold the only copy of a value.
 * A put cannot know its reactive transaction, so every put of the process counts. Thread-safe.
 */
final class LaterPuts {
    /** In place of a key, stands for all keys. */
    static final Object ANY_KEY = new Object();

    /** Weak, because a publisher that nobody subscribes to never ends. */
    private static final Map<Subject, WeakReference<Watch>> WATCHES = new WeakHashMap<>();

    private record Subject(Redtier redtier, String cache, Object key) {}

    private static final class Watch {
        /** Keeps the map's entry alive. */
        final Subject subject;

        volatile boolean put;

        Watch(Subject subject) {
            this.subject = subject;
        }
    }

    private LaterPuts() {}

    /** Returns a test for whether the key has been put since this call. It is always false in other modes. */
    static BooleanSupplier watch(Redtier redtier, String cache, Object key) {
        if (!isModeFail(redtier, cache)) {
            return () -> false;
        }
        Subject subject = new Subject(redtier, cache, key);
        synchronized (WATCHES) {
            Watch watch = take(subject);
            WATCHES.put(watch.subject, new WeakReference<>(watch));
            return () -> watch.put;
        }
    }

    /** As {@link #watch}, for all keys of the caches with tags. */
    static BooleanSupplier watchTagged(Redtier redtier) {
        List<BooleanSupplier> watches = redtier.document().stream()
                .flatMap(document -> document.caches().entrySet().stream())
                .filter(cache -> cache.getValue().hasTags())
                .map(cache -> watch(redtier, cache.getKey(), ANY_KEY))
                .toList();
        return () -> watches.stream().anyMatch(BooleanSupplier::getAsBoolean);
    }

    static void report(Redtier redtier, String cache, Object key) {
        if (isModeFail(redtier, cache)) {
            synchronized (WATCHES) {
                take(new Subject(redtier, cache, key)).put = true;
                take(new Subject(redtier, cache, ANY_KEY)).put = true;
            }
        }
    }

    /** Removes and returns the subject's watch, or returns a new one. */
    private static Watch take(Subject subject) {
        WeakReference<Watch> reference = WATCHES.remove(subject);
        Watch watch = reference == null ? null : reference.get();
        return watch == null ? new Watch(subject) : watch;
    }

    private static boolean isModeFail(Redtier redtier, String cache) {
        return redtier.document()
                .map(document -> document.caches().get(cache))
                .filter(policy -> policy.onRedisFailure().mode() == CacheEntry.OnRedisFailure.Mode.Fail)
                .isPresent();
    }
}
