package io.redtier.operator.rediscluster.rollout;

import java.util.Optional;
import java.util.Set;

/**
 * Progress of a rollout. Immutable.
 *
 * @param failure why the rollout cannot continue; empty as long as it can
 * @param complete names of the StatefulSets whose pods all have the current template and are ready
 */
public record RolloutProgress(Optional<String> failure, Set<String> complete) {

    public RolloutProgress {
        complete = Set.copyOf(complete);
    }

    /** Returns the progress before any pod was observed. */
    public static RolloutProgress none() {
        return new RolloutProgress(Optional.empty(), Set.of());
    }
}
