package io.redtier.runtime.recording;

import io.redtier.runtime.Decision;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.ToLongFunction;

/** Connects the caches and limits of an instance to their current recorders. Thread-safe. */
public final class Taps {
    private final Map<String, CacheTap> caches = new ConcurrentHashMap<>();
    private final Map<String, LimitRecorder> limits = new ConcurrentHashMap<>();
    private final ToLongFunction<String> hits;

    /** @param hits returns the hits of a cache since the instance started */
    public Taps(ToLongFunction<String> hits) {
        this.hits = hits;
    }

    /** Returns the receiver of a cache's events, which is the same for the life of the instance. */
    public CacheTap cache(String name) {
        return caches.computeIfAbsent(name, unknown -> new CacheTap());
    }

    /** Records a request, if its limit is being recorded. */
    public void decided(Decision.Limit limit) {
        LimitRecorder recorder = limits.get(limit.name());
        if (recorder != null) {
            recorder.decided(limit.policy().rate(), limit.subject(), limit.cost());
        }
    }

    void attach(String limit, LimitRecorder recorder) {
        limits.put(limit, recorder);
    }

    void detach(String limit, LimitRecorder recorder) {
        limits.remove(limit, recorder);
    }

    long hits(String cache) {
        return hits.applyAsLong(cache);
    }
}
