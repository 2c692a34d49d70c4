package io.redtier.operator.threads;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Decides which waiting work gets a thread next. A tenant may use as many threads as it leaves free, and always one. Within
 * that share, each kind of work leaves a quarter to the tenant's other kinds, unless it is the main kind. Not thread-safe.
 *
 * @param <T> identifies a piece of work
 */
final class FairQueue<T> {

    /** The kind of work that may use the whole share of its tenant. */
    static final String MAIN = "";

    private static final int USED_PER_FREE = 3;

    /** The work of one kind and one tenant, which starts in the order of its arrival. */
    record Lane(String tenant, String kind) {}

    private final int threads;
    private final Map<Lane, Integer> running = new HashMap<>();

    /** The lane that was served last is at the end. */
    private final Map<Lane, Set<T>> waiting = new LinkedHashMap<>();

    FairQueue(int threads) {
        this.threads = threads;
    }

    /** Adds work. Work that is already waiting keeps its position. */
    void add(Lane lane, T work) {
        waiting.computeIfAbsent(lane, any -> new LinkedHashSet<>()).add(work);
    }

    /** Removes work, unless it has started. */
    void remove(Lane lane, T work) {
        waiting.computeIfPresent(lane, (any, queue) -> queue.remove(work) && queue.isEmpty() ? null : queue);
    }

    /** Returns the work that may start now. Each piece occupies a thread until {@link #release}. */
    List<T> start() {
        List<T> started = new ArrayList<>();
        for (Lane lane = next(); lane != null; lane = next()) {
            Set<T> queue = waiting.remove(lane);
            waiting.put(lane, queue);
            T work = queue.iterator().next();
            remove(lane, work);
            running.merge(lane, 1, Integer::sum);
            started.add(work);
        }
        return started;
    }

    void release(Lane lane) {
        running.computeIfPresent(lane, (any, count) -> count == 1 ? null : count - 1);
    }

    private Lane next() {
        return waiting.keySet().stream()
                .filter(this::hasRoom)
                .min(Comparator.comparingInt(this::used))
                .orElse(null);
    }

    private boolean hasRoom(Lane lane) {
        int own = 0;
        int others = 0;
        for (Map.Entry<Lane, Integer> entry : running.entrySet()) {
            if (entry.getKey().tenant().equals(lane.tenant())) {
                own += entry.getValue();
            } else {
                others += entry.getValue();
            }
        }
        int share = Math.max(1, (threads - others + 1) / 2);
        // The threads of the main kind count as free, so that a busy main kind does not displace the others.
        int freeAfterStart = share - own + used(new Lane(lane.tenant(), MAIN)) - 1;
        return own < share
                && (lane.kind().equals(MAIN) || used(lane) == 0 || used(lane) < USED_PER_FREE * freeAfterStart);
    }

    private int used(Lane lane) {
        return running.getOrDefault(lane, 0);
    }
}
