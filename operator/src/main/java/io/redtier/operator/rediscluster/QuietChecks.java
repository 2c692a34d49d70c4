package io.redtier.operator.rediscluster;

import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.OperatorConfig;
import io.redtier.operator.rediscluster.ExecutePhase.Executed;
import io.redtier.operator.rediscluster.ResolvePhase.Resolved;
import io.redtier.operator.rediscluster.memory.ClusterMemory;
import io.redtier.operator.rediscluster.memory.ClusterMemory.Slot;
import io.redtier.operator.rediscluster.model.ReferencedSecrets;
import io.redtier.operator.rediscluster.model.Restoration;
import io.redtier.operator.rediscluster.observation.ClusterState;
import io.redtier.operator.rediscluster.observation.NodeAnswers;
import io.redtier.operator.rediscluster.observation.ObservationStep;
import io.redtier.operator.rediscluster.observation.ObservationStep.Observed;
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

    /**
     * The result of a short check.
     *
     * @param versions of the RedisCluster and its watched objects before the first phase, so that a later change counts
     * @param period null unless the previous reconciliation found the RedisCluster idle, with the same versions
     * @param answers the replies of the Redis nodes, if they have changed
     * @param result ends the reconciliation, if nothing has changed
     */
    record Check(
            List<Object> versions,
            QuietPeriod period,
            Optional<NodeAnswers> answers,
            Optional<UpdateControl<RedisCluster>> result) {}

    Check check(Reconciliation pass) {
        String uid = pass.cluster.getMetadata().getUid();
        List<Object> versions =
                List.of(pass.cluster.getMetadata().getResourceVersion(), AppliedInputs.versions(pass.context));
        Idle last = idle.get(uid);
        // A reconciliation that fails must be followed by a complete one.
        idle.remove(uid);
        QuietPeriod period = last != null && last.versions().equals(versions) ? last.period() : null;
        if (period == null || !period.allowsShortCheck(clock.instant(), INTERVAL)) {
            return new Check(versions, period, Optional.empty(), Optional.empty());
        }
        NodeAnswers answers = observation.repeat(pass.cluster, last.answers(), pass.context);
        if (!period.state().equals(answers.summary())) {
            return new Check(versions, period, Optional.of(answers), Optional.empty());
        }
        discards.update(pass.cluster, answers.nodes().nodes());
        idle.put(uid, last);
        return new Check(
                versions,
                period,
                Optional.empty(),
                Optional.of(UpdateControl.<RedisCluster>noUpdate().rescheduleAfter(pace.untilBatch(clock.millis()))));
    }

    /** For a complete reconciliation that has left the status unchanged. */
    void rememberIfIdle(Reconciliation pass, Check check, Resolved resolved, Observed observed, Executed executed) {
        if (didNothing(observed, executed)
                && executed.retryAfter().isEmpty()
                && needsNoPolling(pass, resolved, observed)) {
            NodeAnswers answers = observed.answers();
            List<Instant> timers = Stream.concat(
                            users.nextCheck(pass.cluster).stream(), secrets.nextRead(pass.cluster).stream())
                    .toList();
            QuietPeriod period = QuietPeriod.after(check.period(), answers.summary(), clock.instant(), timers);
            idle.put(pass.cluster.getMetadata().getUid(), new Idle(check.versions(), answers, period));
        }
    }

    private static boolean didNothing(Observed observed, Executed executed) {
        ClusterState state = executed.state();
        return state.isHealthy()
                && !state.rollingOut()
                && state.error().isEmpty()
                && state.barrier().isEmpty()
                && state.observation().later().isEmpty()
                && observed.configured().done().isEmpty()
                && observed.configured().missed().isEmpty()
                && executed.outcome().done().isEmpty();
    }

    /** Returns false while a step waits for a time, or for something that neither an event nor the summary shows. */
    private static boolean needsNoPolling(Reconciliation pass, Resolved resolved, Observed observed) {
        RedisCluster cluster = pass.cluster;
        return pass.dueIn().isEmpty()
                && resolved.source().isEmpty()
                && observed.config().tls().since().isEmpty()
                && !Restoration.isUnderWay(cluster)
                && cluster.getSpec().getAutoscaling() == null
                // A short check plans with the spec as the user wrote it.
                && cluster.getSpec().equals(pass.context.getPrimaryResource().getSpec());
    }
}
