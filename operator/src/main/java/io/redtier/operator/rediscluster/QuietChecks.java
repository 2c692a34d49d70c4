package io.redtier.operator.rediscluster;

import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.OperatorConfig;
import io.redtier.operator.rediscluster.memory.ClusterMemory;
import io.redtier.operator.rediscluster.memory.ClusterMemory.Slot;
import io.redtier.operator.rediscluster.model.ClusterSpec;
import io.redtier.operator.rediscluster.model.ReferencedSecrets;
import io.redtier.operator.rediscluster.model.Restoration;
import io.redtier.operator.rediscluster.observation.NodeAnswers;
import io.redtier.operator.rediscluster.observation.ObservationStep;
import io.redtier.operator.rediscluster.resources.AppliedInputs;
import io.redtier.operator.rediscluster.status.DiscardReport;
import io.redtier.operator.rediscluster.users.UserReconciliation;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Ends the reconciliation of an idle RedisCluster after the queries to its nodes, if their answers are the same. Thread-safe. */
@Singleton
final class QuietChecks {

    /** The longest time between complete reconciliations. */
    private static final Duration INTERVAL = Duration.ofSeconds(15);

    private final ObservationStep observation;
    private final DiscardReport discards;
    private final UserReconciliation users;
    private final ReferencedSecrets secrets;
    private final Clock clock;
    private final ReconciliationPace pace;
    private final Slot<Idle> idle;

    /** @param versions of the RedisCluster and of its watched objects */
    private record Idle(List<Object> versions, NodeAnswers answers, QuietPeriod period) {}

    QuietChecks(
            ObservationStep observation,
            DiscardReport discards,
            UserReconciliation users,
            ReferencedSecrets secrets,
            ClusterMemory memory,
            Clock clock,
            OperatorConfig config) {
        this.observation = observation;
        this.discards = discards;
        this.clock = clock;
        this.pace = new ReconciliationPace(
                config.rediscluster().resync(), config.rediscluster().retry());
        this.users = users;
        this.secrets = secrets;
        this.idle = memory.slot();
    }

    /** Precedes the first step, so that an object that changes during the reconciliation counts as changed in the next one. */
    void endIfUnchanged(Reconciliation pass) {
        String uid = pass.cluster.getMetadata().getUid();
        pass.versions = List.of(pass.cluster.getMetadata().getResourceVersion(), AppliedInputs.versions(pass.context));
        Idle last = idle.get(uid);
        // A reconciliation that fails must be followed by a complete one.
        idle.remove(uid);
        if (last == null || !last.versions().equals(pass.versions)) {
            return;
        }
        pass.quiet = last.period();
        if (!last.period().allowsShortCheck(clock.instant(), INTERVAL)) {
            return;
        }
        NodeAnswers answers = observation.repeat(pass.cluster, last.answers(), pass.context);
        if (!last.period().state().equals(answers.summary())) {
            pass.answers = Optional.of(answers);
            return;
        }
        discards.update(pass.cluster, answers.nodes().nodes());
        idle.put(uid, last);
        pass.result = UpdateControl.<RedisCluster>noUpdate().rescheduleAfter(pace.untilBatch(clock.millis()));
    }

    /** Follows the last step. A reconciliation that has ended early has no state. */
    void rememberIfIdle(Reconciliation pass) {
        if (pass.state != null && didNothing(pass) && needsNoPolling(pass)) {
            NodeAnswers answers = pass.observed.answers();
            List<Instant> timers = Stream.concat(
                            users.nextCheck(pass.cluster).stream(), secrets.nextRead(pass.cluster).stream())
                    .toList();
            QuietPeriod period = QuietPeriod.after(pass.quiet, answers.summary(), clock.instant(), timers);
            idle.put(pass.cluster.getMetadata().getUid(), new Idle(pass.versions, answers, period));
        }
    }

    private static boolean didNothing(Reconciliation pass) {
        return pass.result.isNoUpdate()
                && pass.state.isHealthy()
                && !pass.state.rollingOut()
                && pass.state.error().isEmpty()
                && pass.state.barrier().isEmpty()
                && pass.state.observation().later().isEmpty()
                && pass.observed.configured().done().isEmpty()
                && pass.observed.configured().missed().isEmpty()
                && pass.executed.done().isEmpty();
    }

    /** Returns false while a step waits for a time, or for something that neither an event nor the summary shows. */
    private static boolean needsNoPolling(Reconciliation pass) {
        RedisCluster cluster = pass.cluster;
        return pass.dueIn.isEmpty()
                && pass.retryAfter.isEmpty()
                && pass.source.isEmpty()
                && pass.observed.config().tls().since().isEmpty()
                && !ClusterSpec.isPaused(cluster)
                && !Restoration.isUnderWay(cluster)
                && cluster.getSpec().getAutoscaling() == null
                // A short check plans with the spec as the user wrote it.
                && cluster.getSpec().equals(pass.context.getPrimaryResource().getSpec());
    }
}
