package io.redtier.operator.rediscluster;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.redtier.crds.conditions.StatusCondition;
import io.redtier.crds.rediscluster.BindingStatus;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.rediscluster.RedisClusterStatus;
import io.redtier.crds.rediscluster.TlsStatus;
import io.redtier.operator.OperatorConfig;
import io.redtier.operator.acl.HelmOwnedSecrets;
import io.redtier.operator.acl.PasswordConsent;
import io.redtier.operator.connection.PodOwnership;
import io.redtier.operator.rediscluster.NodeMaintenance.Maintained;
import io.redtier.operator.rediscluster.PlanPhase.Planned;
import io.redtier.operator.rediscluster.ResolvePhase.Resolved;
import io.redtier.operator.rediscluster.effectivespec.MaintenanceStep;
import io.redtier.operator.rediscluster.externalaccess.ExternalAccessCondition;
import io.redtier.operator.rediscluster.inputs.ClusterAccess;
import io.redtier.operator.rediscluster.memory.LastResults;
import io.redtier.operator.rediscluster.metadata.MeshMembership;
import io.redtier.operator.rediscluster.model.BindingRights;
import io.redtier.operator.rediscluster.model.ClusterPods;
import io.redtier.operator.rediscluster.model.ClusterSpec;
import io.redtier.operator.rediscluster.model.IsolationFencing;
import io.redtier.operator.rediscluster.model.Passwords;
import io.redtier.operator.rediscluster.model.ReferencedSecrets;
import io.redtier.operator.rediscluster.network.ZoneCondition;
import io.redtier.operator.rediscluster.observation.BacklogCondition;
import io.redtier.operator.rediscluster.observation.ClusterState;
import io.redtier.operator.rediscluster.observation.ObservationStep.Observed;
import io.redtier.operator.rediscluster.persistence.PersistenceProgress;
import io.redtier.operator.rediscluster.placement.NodeSpread;
import io.redtier.operator.rediscluster.resources.NetworkIsolation;
import io.redtier.operator.rediscluster.sizing.LaggingRequest;
import io.redtier.operator.rediscluster.sizing.MemoryCondition;
import io.redtier.operator.rediscluster.sizing.VolumeCondition;
import io.redtier.operator.rediscluster.status.PendingTls;
import io.redtier.operator.rediscluster.status.SpecWarnings;
import io.redtier.operator.rediscluster.status.StatusDraft;
import io.redtier.operator.rediscluster.upgrade.RunningServer;
import io.redtier.operator.rediscluster.users.UserReconciliation;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Collects the conditions and fields of the status that follow from the observation. Thread-safe. */
@Singleton
final class StatusDrafts {
    private final ReferencedSecrets secrets;
    private final UserReconciliation users;
    private final Clock clock;
    private final OperatorConfig config;
    private final ZoneCondition zones = new ZoneCondition();

    StatusDrafts(ReferencedSecrets secrets, UserReconciliation users, Clock clock, OperatorConfig config) {
        this.secrets = secrets;
        this.users = users;
        this.clock = clock;
        this.config = config;
    }

    StatusDraft of(Reconciliation pass, Resolved resolved, Observed observed, Planned planned, Maintained maintained) {
        RedisCluster cluster = pass.cluster;
        StatusDraft draft = new StatusDraft();
        draft.reportUnconfigured(observed.configured().missed());
        planned.recovery().ifPresent(record -> draft.edit(status -> status.setLastRecovery(record)));
        draft.add(maintained.users());
        Stream.concat(maintained.conditions().stream(), conditions(pass, observed))
                .sorted(Comparator.comparing(StatusCondition::type))
                .forEach(condition -> draft.add(Optional.of(condition)));
        draft.add(MaintenanceStep.condition(
                cluster,
                resolved.spec().window(),
                maintained.state().observation().deferred()));
        addPersistence(draft, pass, observed, maintained.state());
        addPasswords(draft, pass, observed.access());
        addTls(draft, cluster, observed);
        ExternalAccessCondition.endpoint(cluster, observed.access(), pass.context)
                .ifPresent(address -> draft.edit(status -> status.getEndpoints().setExternal(address)));
        draft.warnAbout(LastResults.of(pass.context, new SpecWarnings(cluster.getSpec())));
        draft.warnAbout(observed.configured().unknown());
        draft.warnAbout(RunningServer.warnings(cluster, config.rediscluster().imageRepository()));
        return draft;
    }

    private Stream<StatusCondition> conditions(Reconciliation pass, Observed observed) {
        RedisCluster cluster = pass.cluster;
        Context<RedisCluster> context = pass.context;
        List<StatefulSet> sets = ClusterPods.owned(cluster, context.getSecondaryResources(StatefulSet.class));
        Collection<Pod> pods = PodOwnership.pods(sets, context.getSecondaryResources(Pod.class));
        return Stream.of(
                        BacklogCondition.of(cluster, observed),
                        ClusterSpec.hasPassword(cluster)
                                ? Optional.of(BindingRights.condition(cluster, Passwords.boundUser(cluster, context)))
                                : Optional.<StatusCondition>empty(),
                        ExternalAccessCondition.report(cluster, observed.access(), context),
                        IsolationFencing.condition(cluster),
                        MemoryCondition.of(cluster, pods, clock.instant())
                                .or(() -> LaggingRequest.of(cluster, sets, pods)),
                        MeshMembership.condition(cluster),
                        Optional.of(NetworkIsolation.report(cluster, config, context)),
                        NodeSpread.condition(cluster, observed.pods()),
                        PendingTls.report(cluster, observed),
                        VolumeCondition.of(cluster, context.getSecondaryResources(PersistentVolumeClaim.class)),
                        zones.report(cluster, context))
                .flatMap(Optional::stream);
    }

    private static void addPersistence(StatusDraft draft, Reconciliation pass, Observed observed, ClusterState state) {
        ClusterPods pods = observed.pods();
        PersistenceProgress progress = PersistenceProgress.of(
                pass.cluster,
                ClusterPods.redisSet(pass.cluster, pass.context.getSecondaryResources(StatefulSet.class)),
                observed.nodes().nodes(),
                name -> pods.ready().contains(name)
                        && pods.data().stream().noneMatch(pod -> pod.name().equals(name) && pod.ephemeral()));
        draft.edit(status -> status.setPersistence(progress.inEffect()));
        // A deleted claim has the same condition, and is more urgent.
        draft.add(progress.condition()
                .filter(any -> state.faults().deletedClaims().isEmpty()));
    }

    private void addPasswords(StatusDraft draft, Reconciliation pass, ClusterAccess access) {
        RedisCluster cluster = pass.cluster;
        Function<String, Secret> byName = name -> secrets.get(cluster, name);
        List<String> unlabelled = PasswordConsent.withoutConsent(cluster, byName);
        draft.add(Optional.of(PasswordConsent.condition(cluster, byName)));
        draft.add(HelmOwnedSecrets.condition(cluster, byName));
        draft.edit(status -> status.setUnlabelledPasswords(unlabelled.isEmpty() ? null : unlabelled));
        if (Passwords.boundUser(cluster, pass.context).isEmpty()) {
            draft.edit(status -> status.setBinding(null));
        } else if (ClusterSpec.hasPassword(cluster)) {
            rotatedAt(cluster, access)
                    .ifPresent(at -> draft.edit(status -> status.getBinding().setPasswordRotatedAt(at)));
        }
    }

    /** Each new value rotates the passwords of workloads, so an unfinished rotation is not reported. */
    private Optional<String> rotatedAt(RedisCluster cluster, ClusterAccess access) {
        return users.isRotating(cluster)
                ? Optional.ofNullable(cluster.getStatus())
                        .map(RedisClusterStatus::getBinding)
                        .map(BindingStatus::getPasswordRotatedAt)
                : access.userFiles().rotation().at().map(Instant::toString);
    }

    private void addTls(StatusDraft draft, RedisCluster cluster, Observed observed) {
        observed.access().tls().files().ifPresent(files -> {
            TlsStatus tls = new TlsStatus();
            tls.setEnabled(observed.config().speaksTls(observed.configured()));
            tls.setNotAfter(files.notAfter().toString());
            draft.edit(status -> status.setTls(tls));
        });
        observed.config()
                .tls()
                .planned(ClusterSpec.wantsTls(cluster), config.rediscluster().fileRefresh())
                .ifPresent(step ->
                        draft.edit(status -> status.setPlan(Stream.concat(status.getPlan().stream(), Stream.of(step))
                                .toList())));
    }
}
