package io.redtier.operator.webhook;

import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Bounds what all callers hold of a resource. One caller may use all of it, as an API server does in a burst. When the
 * resource runs out, the caller that holds the most makes room for the others. Thread-safe.
 */
final class CallerBudget {

    private final long limit;
    private final Set<Hold> oldestFirst = new LinkedHashSet<>();
    private final Map<String, Long> byCaller = new HashMap<>();
    private long used;

    CallerBudget(long limit) {
        this.limit = limit;
    }

    /**
     * Takes an amount; empty if there is no room, and no other caller holds more than this one would.
     *
     * @param evict frees the amount for another caller; must not block
     */
    synchronized Optional<Hold> take(String caller, long amount, Runnable evict) {
        while (used + amount > limit) {
            long wanted = byCaller.getOrDefault(caller, 0L) + amount;
            Optional<Hold> largest = oldestFirst.stream()
                    .max(Comparator.comparing(hold -> byCaller.get(hold.caller)))
                    .filter(hold -> byCaller.get(hold.caller) > wanted);
            if (largest.isEmpty()) {
                return Optional.empty();
            }
            largest.get().release();
            largest.get().evict.run();
        }
        Hold hold = new Hold(caller, amount, evict);
        oldestFirst.add(hold);
        count(caller, amount);
        return Optional.of(hold);
    }

    private void count(String caller, long amount) {
        used += amount;
        byCaller.merge(caller, amount, (held, more) -> held + more == 0 ? null : held + more);
    }

    /** An amount that a caller holds. */
    final class Hold {
        private final String caller;
        private final long amount;
        private final Runnable evict;

        private Hold(String caller, long amount, Runnable evict) {
            this.caller = caller;
            this.amount = amount;
            this.evict = evict;
        }

        /** Returns the amount to the budget. Further calls do nothing. */
        void release() {
            synchronized (CallerBudget.this) {
                if (oldestFirst.remove(this)) {
                    count(caller, -amount);
                }
            }
        }
    }
}
