package io.redtier.operator.rediscluster;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.admission.PodAdmission;
import io.redtier.operator.connection.PodOwnership;
import io.redtier.operator.rediscluster.effectivespec.MaintenanceStep;
import io.redtier.operator.rediscluster.execution.LongScripts;
import io.redtier.operator.rediscluster.exporter.ExporterCondition;
import io.redtier.operator.rediscluster.exporter.PodMonitors;
import io.redtier.operator.rediscluster.externalaccess.ExternalAccessCondition;
import io.redtier.operator.rediscluster.maintenance.MaintenanceWindow;
import io.redtier.operator.rediscluster.model.ClusterNames;
import io.redtier.operator.rediscluster.model.ClusterPods;
import io.redtier.operator.rediscluster.model.ClusterSpec;
import io.redtier.operator.rediscluster.model.ReferencedSecrets;
import io.redtier.operator.rediscluster.observation.CertificateObservation;
import io.redtier.operator.rediscluster.observation.ClusterState;
import io.redtier.operator.rediscluster.observation.ObservationStep.Observed;
import io.redtier.operator.rediscluster.placement.NodeSpread;
import io.redtier.operator.rediscluster.redis.AofRewrites;
import io.redtier.operator.rediscluster.rollout.RejectedPods;
import io.redtier.operator.rediscluster.sizing.MemoryCondition;
import io.redtier.operator.rediscluster.status.StatusContext;
import io.redtier.operator.rediscluster.users.UserReconciliation;
import io.redtier.operator.status.StatusCondition;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Keeps the nodes accessible: updates their ACL users, ends scripts that block all other clients, and has Prometheus find
 * their metrics. Thread-safe.
 */
final class AccessStep {

    private final UserReconciliation users;
    private final LongScripts scripts;
    private final AofRewrites aofRewrites;
    private final ReferencedSecrets secrets;
    private final CertificateObservation certificates;
    private final PodMonitors monitors;
    private final RejectedPods rejected;
    private final Clock clock;

    private final Duration fileRefresh;

    AccessStep(
            UserReconciliation users,
            LongScripts scripts,
            AofRewrites aofRewrites,
            ReferencedSecrets secrets,
            CertificateObservation certificates,
            PodMonitors monitors,
            RejectedPods rejected,
            Clock clock,
            Duration fileRefresh) {
        this.users = users;
        this.scripts = scripts;
        this.aofRewrites = aofRewrites;
        this.secrets = secrets;
        this.certificates = certificates;
        this.monitors = monitors;
        this.rejected = rejected;
        this.clock = clock;

        this.fileRefresh = fileRefresh;
    }

    /** @return what the status says beside the state of the nodes */
    StatusContext apply(
            RedisCluster cluster,
            Observed observed,
            ClusterState state,
            MaintenanceWindow window,
            Context<RedisCluster> context) {
        users.apply(
                cluster,
                observed.pods(),
                observed.credentials(),
                observed.config().readings(),
                context);
        if (!ClusterSpec.isPaused(cluster)) {
            scripts.killOverdue(cluster, observed.pods(), state.nodes(), observed.credentials());
            aofRewrites.startDue(state.nodes(), observed.credentials());
        }
        return StatusContext.of(
                cluster,
                Stream.of(
                                users.condition(cluster, context),
                                scripts.condition(cluster),
                                certificates.observe(cluster, observed, context),
                                ExternalAccessCondition.of(cluster, context),
                                NodeSpread.condition(cluster, observed.pods()),
                                MaintenanceStep.condition(
                                        cluster, window, state.observation().deferred()),
                                metrics(cluster, context),
                                memory(cluster, context))
                        .flatMap(Optional::stream)
                        .toList(),
                secrets,
                observed.configured().unknown(),
                observed.config().speaksTls(observed.configured()),
                observed.config().tls().planned(ClusterSpec.wantsTls(cluster), fileRefresh),
                context);
    }

    private Optional<StatusCondition> metrics(RedisCluster cluster, Context<RedisCluster> context) {
        Optional<StatusCondition> exported = ExporterCondition.of(
                cluster,
                context.getSecondaryResources(StatefulSet.class),
                context.getSecondaryResources(Pod.class),
                ClusterSpec.isPaused(cluster) ? Optional.empty() : monitors.apply(cluster, context.getClient()));
        return exported.map(condition -> rejected.of(cluster, context).stream()
                .filter(rejection -> rejection.setName().equals(ClusterNames.exporter(cluster)))
                .map(rejection -> StatusCondition.isFalse(
                        ExporterCondition.TYPE, PodAdmission.REJECTED, rejection.describe(cluster)))
                .findFirst()
                .orElse(condition));
    }

    private Optional<StatusCondition> memory(RedisCluster cluster, Context<RedisCluster> context) {
        List<StatefulSet> owned = ClusterPods.owned(cluster, context.getSecondaryResources(StatefulSet.class));
        return MemoryCondition.of(
                cluster, PodOwnership.pods(owned, context.getSecondaryResources(Pod.class)), clock.instant());
    }
}
