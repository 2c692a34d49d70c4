package io.redtier.operator.rediscluster.effectivespec;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.redtier.crds.conditions.FeatureConditions.VersionUpdated;
import io.redtier.crds.conditions.Reason;
import io.redtier.crds.conditions.StatusCondition;
import io.redtier.crds.rediscluster.MaintenanceWindowSpec;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.rediscluster.RedisClusterStatus;
import io.redtier.crds.rediscluster.Server;
import io.redtier.crds.rediscluster.UpdatePhase;
import io.redtier.crds.rediscluster.UpdateStatus;
import io.redtier.operator.rediscluster.fleet.FleetRollouts;
import io.redtier.operator.rediscluster.maintenance.Disruption;
import io.redtier.operator.rediscluster.maintenance.MaintenanceWindow;
import io.redtier.operator.rediscluster.model.ClusterSpec;
import io.redtier.operator.rediscluster.observation.ClusterState;
import io.redtier.operator.rediscluster.rollout.TemplateRollback.Refusal;
import io.redtier.operator.rediscluster.upgrade.CanaryGate;
import io.redtier.operator.rediscluster.upgrade.VersionCatalogue;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/**
 * Updates RedisClusters to the minor versions of a catalogue, in their maintenance windows. The version is in their status, and the
 * next reconciliation takes it for that of the spec. Thread-safe.
 */
public final class MinorUpgradeStep {

    private static final Duration LOOK_EVERY = Duration.ofSeconds(30);

    private final Clock clock;
    private final Optional<String> operatorNamespace;
    private final FleetRollouts fleet;
    private final CanaryGate firstOnes = new CanaryGate();
    private volatile Look last = new Look(Instant.MIN, new VersionCatalogue(Map.of()));

    private record Look(Instant at, VersionCatalogue catalogue) {}

    public MinorUpgradeStep(Clock clock, Optional<String> operatorNamespace, FleetRollouts fleet) {
        this.fleet = fleet;
        this.clock = clock;
        this.operatorNamespace = operatorNamespace;
    }

    /** What the status says. */
    public record Report(UpdateStatus status, Optional<StatusCondition> condition) {
        Report(UpdateStatus status, Reason reason, String message) {
            this(status, Optional.of(reason.with(message)));
        }
    }

    /** Returns the version of an automatic upgrade; empty if there is none, or if the user has changed the version since. */
    static Optional<String> version(RedisCluster cluster) {
        return status(cluster)
                .filter(update -> update.getFrom().equals(cluster.getSpec().getVersion()))
                .map(UpdateStatus::getVersion);
    }

    private static Optional<UpdateStatus> status(RedisCluster cluster) {
        return Optional.ofNullable(cluster.getStatus())
                .map(RedisClusterStatus::getUpdate)
                .filter(update -> update.getServer() == server(cluster));
    }

    /** Returns null for Redis, so that the stored upgrades of Redis keep the format of version 0.3.0. */
    private static Server server(RedisCluster cluster) {
        return cluster.getSpec().getServer() == Server.Valkey ? Server.Valkey : null;
    }

    /** @param asked {@link EffectiveSpec#requestedVersion} */
    public Report apply(
            RedisCluster cluster,
            Optional<String> asked,
            ClusterState state,
            MaintenanceWindow window,
            Context<RedisCluster> context) {
        UpdateStatus before = status(cluster)
                .filter(update -> asked.filter(update.getFrom()::equals).isPresent())
                .map(update -> progress(update, cluster, state))
                .orElse(null);
        MaintenanceWindowSpec spec = cluster.getSpec().getMaintenanceWindow();
        if (spec == null || !Boolean.TRUE.equals(spec.getAutoMinorUpgrade())) {
            return new Report(before, Optional.empty());
        }
        if (asked.isEmpty()) {
            return new Report(
                    before,
                    Optional.of(VersionUpdated.CUSTOM_IMAGE.with(
                            "spec.maintenanceWindow.autoMinorUpgrade has no effect with spec.image; replace image with"
                                    + " server and version, or remove autoMinorUpgrade")));
        }
        if (before != null && before.getPhase() == UpdatePhase.Updating) {
            return new Report(before, VersionUpdated.UPDATING, "upgrading the pods to version " + before.getVersion());
        }
        try {
            return next(cluster, asked.get(), before, state, window, context);
        } catch (IllegalArgumentException e) {
            return new Report(before, VersionUpdated.CATALOGUE_INVALID, e.getMessage());
        }
    }

    private UpdateStatus progress(UpdateStatus update, RedisCluster cluster, ClusterState state) {
        Optional<Refusal> refusal = state.rollout().refusal();
        boolean done = isSettled(cluster, state) && fleet.condition(cluster).isEmpty();
        if (update.getPhase() != UpdatePhase.Updating || (refusal.isEmpty() && !done)) {
            return update;
        }
        UpdateStatus now = new UpdateStatus();
        now.setFrom(update.getFrom());
        now.setServer(update.getServer());
        now.setPhase(refusal.isPresent() ? UpdatePhase.TakenBack : UpdatePhase.Done);
        now.setVersion(refusal.isPresent() ? update.getPrevious() : update.getVersion());
        refusal.ifPresent(why -> {
            now.setRefused(update.getVersion());
            now.setFailure(why.failure());
        });
        return now;
    }

    /** Whether all pods run with what the spec asks for. */
    private static boolean isSettled(RedisCluster cluster, ClusterState state) {
        return state.isHealthy()
                && !state.rollingOut()
                && state.error().isEmpty()
                && state.observation().deferred().isEmpty()
                && !ClusterSpec.isPaused(cluster);
    }

    private Report next(
            RedisCluster cluster,
            String asked,
            UpdateStatus before,
            ClusterState state,
            MaintenanceWindow window,
            Context<RedisCluster> context) {
        String present = cluster.getSpec().getVersion();
        Optional<String> successor = catalogue(context.getClient()).successor(server(cluster), asked, present);
        if (successor.isEmpty()) {
            return new Report(
                    before,
                    VersionUpdated.UP_TO_DATE,
                    "the ConfigMap " + VersionCatalogue.NAME + " lists no version newer than " + present);
        }
        String version = successor.get();
        if (before != null && version.equals(before.getRefused())) {
            return new Report(
                    before,
                    VersionUpdated.TAKEN_BACK,
                    version + " was rolled back: " + before.getFailure() + ". Set another version in the ConfigMap "
                            + VersionCatalogue.NAME);
        }
        if (!window.allows(Disruption.MINOR_UPGRADE)) {
            return new Report(
                    before,
                    VersionUpdated.WAITING_FOR_WINDOW,
                    "the upgrade to " + version + " is waiting for the maintenance window"
                            + window.opens().map(at -> ", which opens at " + at).orElse(""));
        }
        if (!isSettled(cluster, state) || state.rollout().refusal().isPresent()) {
            return new Report(
                    before,
                    VersionUpdated.WAITING_FOR_HEALTH,
                    "the upgrade to " + version + " is waiting for the RedisCluster to become healthy");
        }
        Optional<String> obstacle = firstOnes.begin(
                cluster,
                version,
                context.getPrimaryCache().list().toList(),
                () -> fleet.beginUpgrade(cluster, context.getPrimaryCache()::list));
        if (obstacle.isPresent()) {
            return new Report(
                    before,
                    VersionUpdated.WAITING_FOR_OTHERS,
                    "the upgrade to " + version + " is waiting: " + obstacle.get());
        }
        UpdateStatus update = new UpdateStatus();
        update.setFrom(asked);
        update.setServer(server(cluster));
        update.setVersion(version);
        update.setPrevious(present);
        update.setPhase(UpdatePhase.Updating);
        return new Report(update, VersionUpdated.UPDATING, "upgrading the pods to version " + version);
    }

    private VersionCatalogue catalogue(KubernetesClient client) {
        Look look = last;
        Instant now = clock.instant();
        if (look.at() == Instant.MIN || look.at().plus(LOOK_EVERY).isBefore(now)) {
            try {
                ConfigMap map = client.configMaps()
                        .inNamespace(operatorNamespace
                                .or(() -> Optional.ofNullable(client.getNamespace()))
                                .orElse("default"))
                        .withName(VersionCatalogue.NAME)
                        .get();
                look = new Look(
                        now, new VersionCatalogue(map == null || map.getData() == null ? Map.of() : map.getData()));
                last = look;
                firstOnes.keepOnly(look.catalogue().releases());
            } catch (KubernetesClientException e) {
                return look.catalogue(); // the next look will tell
            }
        }
        return look.catalogue();
    }
}
