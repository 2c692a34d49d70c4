package io.redtier.runtime.limit;

import io.redtier.runtime.Decision;
import java.util.ArrayList;
import java.util.List;

/**
 * Tracks a request whose limits are in several clusters or slots, which are asked one after the other. Not
 * thread-safe.
 */
final class PendingDecision {
    private final List<List<LimitCall>> places;
    private final List<Decision.Limit> answers = new ArrayList<>();
    private int asked;
    private boolean rejected;
    private boolean degraded;

    /** @param places the limits of each place; a single empty one: nothing is to be asked */
    PendingDecision(List<List<LimitCall>> places) {
        this.places = places;
    }

    /** Those that are not decided yet. */
    static List<PendingDecision> open(List<PendingDecision> requests) {
        List<PendingDecision> open = new ArrayList<>(requests);
        open.removeIf(PendingDecision::isDecided);
        return open;
    }

    boolean isDecided() {
        return rejected || asked == places.size() || next().isEmpty();
    }

    /** What is to be asked now, of one place. */
    List<LimitCall> next() {
        return places.get(asked);
    }

    /** The Redis cluster of that place. */
    String cluster() {
        return next().get(0).policy().cluster();
    }

    /** What has been answered, to be added to. */
    List<Decision.Limit> answers() {
        return answers;
    }

    /** A place was decided without Redis. */
    void degraded() {
        degraded = true;
    }

    /** The place has been asked. */
    void answered(boolean allowed) {
        rejected = !allowed;
        asked++;
    }

    Decision decision() {
        return new Decision(!rejected, degraded, answers);
    }
}
