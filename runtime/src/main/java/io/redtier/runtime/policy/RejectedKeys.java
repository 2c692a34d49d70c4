package io.redtier.runtime.policy;

import io.redtier.runtime.document.LimitEntry.KeyPart;
import io.redtier.runtime.mask.Masks;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/**
 * Finds the subjects that each limit rejected most in about the last minute. Takes a few KiB per limit whatever the
 * number of subjects, and never overestimates. Thread-safe.
 */
public final class RejectedKeys {
    private static final int TOP = 5;
    private static final int COUNTERS = 32;
    private static final long WINDOW = Duration.ofMinutes(1).toNanos();
    /** Time span of one sketch: results cover the last 50 to 60 seconds. */
    private static final long STEP = Duration.ofSeconds(10).toNanos();

    private final LongSupplier nanoTime;
    private final Map<String, Recent> limits = new ConcurrentHashMap<>();

    /** @param nanoTime a monotonic clock, ns */
    public RejectedKeys(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /** Counts a rejection, also one that mode {@code Shadow} let pass. */
    public void add(String limit, List<KeyPart> key, String subject) {
        limits.computeIfAbsent(limit, name -> new Recent()).add(nanoTime.getAsLong(), key, subject);
    }

    /** Returns the minimum number of rejections of the top subjects, by limit. Credentials are masked. */
    Map<String, Map<String, Long>> top() {
        long now = nanoTime.getAsLong();
        Map<String, Map<String, Long>> top = new TreeMap<>();
        limits.forEach((limit, recent) -> {
            Map<String, Long> counts = recent.counts(now);
            if (!counts.isEmpty()) {
                top.put(limit, first(counts));
            }
        });
        return top;
    }

    private static Map<String, Long> first(Map<String, Long> counts) {
        return counts.entrySet().stream()
                .filter(entry -> entry.getValue() > 0)
                .sorted(Map.Entry.<String, Long>comparingByValue(Comparator.reverseOrder())
                        .thenComparing(Map.Entry.comparingByKey()))
                .limit(TOP)
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    private static final class Recent {
        private final Deque<Slot> slots = new ArrayDeque<>();

        /** @param key the limit's key when these subjects were counted, which decides how they are masked */
        private record Slot(long since, List<KeyPart> key, SpaceSaving subjects) {}

        synchronized void add(long now, List<KeyPart> key, String subject) {
            forget(now);
            if (slots.isEmpty()
                    || now - slots.peekLast().since() >= STEP
                    || !slots.peekLast().key().equals(key)) {
                slots.addLast(new Slot(now, key, new SpaceSaving(COUNTERS)));
            }
            slots.peekLast().subjects().add(subject, 1);
        }

        synchronized Map<String, Long> counts(long now) {
            forget(now);
            Map<String, Long> sum = new HashMap<>();
            slots.forEach(slot -> slot.subjects()
                    .atLeast()
                    .forEach((name, count) -> sum.merge(Masks.subject(slot.key(), name), count, Long::sum)));
            return sum;
        }

        private void forget(long now) {
            while (!slots.isEmpty() && now - slots.peekFirst().since() >= WINDOW) {
                slots.removeFirst();
            }
        }
    }
}
