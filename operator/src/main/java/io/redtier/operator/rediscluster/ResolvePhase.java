package io.redtier.operator.rediscluster;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.connection.PodOwnership;
import io.redtier.operator.migration.follow.FollowStep;
import io.redtier.operator.migration.follow.RecordStore;
import io.redtier.operator.rediscluster.adoption.AdoptionStep;
import io.redtier.operator.rediscluster.effectivespec.EffectiveSpec;
import io.redtier.operator.rediscluster.memory.ClusterMemory;
import io.redtier.operator.rediscluster.model.ClusterPods;
import io.redtier.operator.rediscluster.persistence.PersistenceProgress;
import io.redtier.operator.rediscluster.persistence.SetReplacement;
import io.redtier.operator.rediscluster.status.StatusReport;
import io.redtier.operator.rediscluster.tls.Certificates;
import io.redtier.operator.status.EventRecorder;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** The first phase: determines which objects and which spec a reconciliation works with. Thread-safe. */
@Singleton
final class ResolvePhase {
    private static final Duration SOON = Duration.ofMillis(200);

    private final StatusReport report;
    private final Certificates certificates;
    private final ModeChange modeChange;
    private final Clock clock;
    private final AdoptionStep adoption;

    /** @param source the records of a migration, if the RedisCluster has a source */
    record Resolved(EffectiveSpec spec, Optional<RecordStore> source) {}

    ResolvePhase(
            StatusReport report,
            Certificates certificates,
            ModeChange modeChange,
            Clock clock,
            ClusterMemory memory,
            EventRecorder recorder) {
        this.report = report;
        this.certificates = certificates;
        this.modeChange = modeChange;
        this.clock = clock;
        this.adoption = new AdoptionStep(memory, recorder, clock);
    }

    /** Restores a lost status, gives the working copy its effective spec, and continues unless objects are changing their owner. */
    UpdateControl<RedisCluster> then(Reconciliation pass, Function<Resolved, UpdateControl<RedisCluster>> next) {
        RedisCluster cluster = pass.cluster;
        AdoptionStep.Outcome adopted = adoption.apply(cluster, pass.context);
        adopted.status().ifPresent(status -> report.correct(cluster, status, pass.context));
        if (adopted.retryAfter().isPresent()) {
            return UpdateControl.<RedisCluster>noUpdate()
                    .rescheduleAfter(adopted.retryAfter().get());
        }
        Set<Pod> pods = pass.context.getSecondaryResources(Pod.class);
        Optional<StatefulSet> redis =
                ClusterPods.redisSet(cluster, pass.context.getSecondaryResources(StatefulSet.class));
        if (redis.filter(set -> SetReplacement.isTransferringPods(set, pods, clock.instant()))
                .isPresent()) {
            return UpdateControl.<RedisCluster>noUpdate().rescheduleAfter(SOON);
        }
        PersistenceProgress.correction(cluster, PodOwnership.pods(redis.stream().toList(), pods))
                .ifPresent(status -> report.correct(cluster, status, pass.context));
        Optional<RecordStore> source = FollowStep.records(cluster, pass.context);
        source.flatMap(records -> FollowStep.recall(cluster, records))
                .ifPresent(status -> report.correct(cluster, status, pass.context));
        EffectiveSpec spec =
                EffectiveSpec.resolve(cluster, certificates.firstExpiry(cluster), clock.instant(), pass.context);
        if (modeChange.holdsReplicas(
                pass, spec.replicas().orElse(cluster.getSpec().getReplicas()))) {
            spec = spec.withoutReplicas();
        }
        cluster.setSpec(spec.override(cluster.getSpec()));
        return next.apply(new Resolved(spec, source));
    }
}
