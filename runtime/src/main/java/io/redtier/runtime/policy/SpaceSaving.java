package io.redtier.runtime.policy;

import java.util.HashMap;
import java.util.Map;

/**
 * Counts frequent names in a fixed number of counters (Space-Saving): a new name takes over the smallest counter, whose
 * count becomes its possible error. From "Efficient Computation of Frequent and Top-k Elements in Data Streams"
 * (Metwally, Agrawal, El Abbadi 2005). Each name with more than one in {@code capacity} of the calls has a counter. Not
 * thread-safe.
 */
final class SpaceSaving {

    private final int capacity;
    private final Map<String, Counter> counters = new HashMap<>();

    /** @param error how much of {@code count} may belong to previous names */
    private record Counter(long count, long error) {}

    SpaceSaving(int capacity) {
        this.capacity = capacity;
    }

    void add(String name, long times) {
        Counter known = counters.get(name);
        if (known != null) {
            counters.put(name, new Counter(known.count() + times, known.error()));
        } else if (counters.size() < capacity) {
            counters.put(name, new Counter(times, 0));
        } else {
            Map.Entry<String, Counter> smallest = null;
            for (Map.Entry<String, Counter> entry : counters.entrySet()) {
                if (smallest == null
                        || entry.getValue().count() < smallest.getValue().count()) {
                    smallest = entry;
                }
            }
            long error = smallest.getValue().count();
            counters.remove(smallest.getKey());
            counters.put(name, new Counter(error + times, error));
        }
    }

    /** Minimum count of each name with a counter. */
    Map<String, Long> atLeast() {
        Map<String, Long> counts = new HashMap<>();
        counters.forEach((name, counter) -> counts.put(name, counter.count() - counter.error()));
        return counts;
    }
}
