package io.redtier.operator.rediscluster;

import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.migration.follow.FollowStep;
import io.redtier.operator.rediscluster.adoption.AdoptionStep;
import io.redtier.operator.rediscluster.conversion.FirstReplicas;
import io.redtier.operator.rediscluster.conversion.SentinelConversion;
import io.redtier.operator.rediscluster.effectivespec.EffectiveSpec;
import io.redtier.operator.rediscluster.execution.ConfigMapRefresh;
import io.redtier.operator.rediscluster.memory.ClusterMemory;
import io.redtier.operator.rediscluster.model.ClusterSpec;
import io.redtier.operator.rediscluster.observation.ClusterObservation;
import io.redtier.operator.rediscluster.status.StatusReport;
import io.redtier.operator.rediscluster.tls.Certificates;
import io.redtier.operator.status.EventRecorder;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/** The steps that determine which objects and which spec a reconciliation works with. Thread-safe. */
@Singleton
final class SpecSteps {

    private final StatusReport report;
    private final Certificates certificates;
    private final Clock clock;
    private final AdoptionStep adoption;
    private final SentinelConversion conversion;
    private final FirstReplicas firstReplicas;

    SpecSteps(
            StatusReport report,
            Certificates certificates,
            Clock clock,
            ClusterMemory memory,
            EventRecorder recorder,
            SentinelConversion conversion) {
        this.conversion = conversion;
        this.firstReplicas = new FirstReplicas(memory);
        this.report = report;
        this.certificates = certificates;
        this.clock = clock;
        this.adoption = new AdoptionStep(memory, recorder, clock);
    }

    void adoptObjects(Reconciliation pass) {
        AdoptionStep.Outcome adopted = adoption.apply(pass.cluster, pass.context);
        adopted.status().ifPresent(status -> report.correct(pass.cluster, status, pass.context));
        adopted.retryAfter()
                .ifPresent(delay ->
                        pass.result = UpdateControl.<RedisCluster>noUpdate().rescheduleAfter(delay));
    }

    void recallSourceRecord(Reconciliation pass) {
        pass.source = FollowStep.records(pass.cluster, pass.context);
        pass.source
                .flatMap(records -> FollowStep.recall(pass.cluster, records))
                .ifPresent(status -> report.correct(pass.cluster, status, pass.context));
    }

    void resolveEffectiveSpec(Reconciliation pass) {
        RedisCluster cluster = pass.cluster;
        pass.spec = EffectiveSpec.resolve(cluster, certificates.firstExpiry(cluster), clock.instant(), pass.context);
        int replicas = pass.spec.replicas().orElse(cluster.getSpec().getReplicas());
        if (conversion.holdsReplicas(cluster, pass.context)
                || firstReplicas.holdsShards(cluster, replicas, pass.context)) {
            pass.spec = pass.spec.withoutReplicas();
        }
        cluster.setSpec(pass.spec.override(cluster.getSpec()));
        pass.share(cluster);
    }

    void advanceModeChange(Reconciliation pass) {
        if (!pass.spec.holdsReplicas()
                || pass.isPaused()
                || pass.observed.error().isPresent()) {
            return;
        }
        pass.forkWait = FirstReplicas.check(pass.cluster, pass.forkRoom());
        pass.repeatWithin(Duration.ofSeconds(pass.forkWait.isPresent() ? 5 : 1));
        if (ClusterSpec.isSharded(pass.cluster)) {
            if (pass.forkWait.isEmpty()) {
                pass.modeChange = Optional.of(firstReplicas.releaseShards(pass.cluster));
            }
            return;
        }
        ClusterObservation nodes = pass.observed.nodes();
        ConfigMapRefresh.request(pass.cluster, nodes.nodes(), pass.context);
        if (pass.forkWait.isPresent()) {
            return;
        }
        pass.modeChange = Optional.of(conversion.advance(
                pass.cluster,
                pass.observed.config().readings().of(nodes.nodes().get(0).pod()).orElse(Map.of()),
                nodes.health().shortcomings()));
    }
}
