package io.redtier.operator.rediscluster.sentinel.accidents;

import io.redtier.operator.rediscluster.observation.ClusterState;
import java.util.List;

/** Compares the status with the model after each tick. Mutable. */
final class StatusChecks {

    /** The documented 5 s, in ticks. */
    private static final int READY_DELAY = 2;

    private final Tier tier;
    private final Operator operator;
    private int wronglyReady;
    private Object rolloutProgress;
    private int silentlyStuck;

    StatusChecks(Tier tier, Operator operator) {
        this.tier = tier;
        this.operator = operator;
    }

    void check() {
        boolean ready = operator.state().filter(ClusterState::takesWrites).isPresent();
        wronglyReady = ready && !tier.isWritable() ? wronglyReady + 1 : 0;
        if (wronglyReady > READY_DELAY) {
            throw tier.failure("Ready is True while writes fail");
        }
        checkRolloutIsReported();
    }

    private void checkRolloutIsReported() {
        Object progress = List.of(
                tier.revision,
                tier.pods().stream()
                        .filter(pod -> pod.revision == tier.revision)
                        .map(pod -> pod.uid + pod.isReady())
                        .toList());
        boolean stuck = operator.state().filter(ClusterState::rollingOut).isPresent()
                && progress.equals(rolloutProgress)
                && !operator.reportsTrouble();
        rolloutProgress = progress;
        silentlyStuck = stuck ? silentlyStuck + 1 : 0;
        if (silentlyStuck > Rollouts.DEADLINE_TICKS + READY_DELAY) {
            throw tier.failure("an update makes no progress, and the status does not say so");
        }
    }
}
