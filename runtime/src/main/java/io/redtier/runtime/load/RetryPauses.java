package io.redtier.runtime.load;

import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;

/** The keys whose stale values this process does not reload, or does not serve, for now. Times are in ms. Thread-safe. */
public final class RetryPauses {
    private static final int MAX_KEYS = 100_000;

    /** The end of each pause, oldest first. */
    private final Map<String, Long> ends = new LinkedHashMap<>();

    public synchronized void begin(String key, long now, long duration) {
        ends.remove(key);
        Iterator<Long> oldest = ends.values().iterator();
        while (oldest.hasNext() && (oldest.next() <= now || ends.size() >= MAX_KEYS)) {
            oldest.remove();
        }
        ends.put(key, now + duration);
    }

    /** Begins a pause unless the key has one. Returns whether the pause has begun. */
    public synchronized boolean tryBegin(String key, long now, long duration) {
        if (contains(key, now)) {
            return false;
        }
        begin(key, now, duration);
        return true;
    }

    public synchronized void end(String key) {
        ends.remove(key);
    }

    public synchronized boolean contains(String key, long now) {
        return ends.getOrDefault(key, now) > now;
    }
}
