package io.redtier.operator.rediscluster.observation;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.OperatorConfig;
import io.redtier.operator.connection.Transport;
import io.redtier.operator.network.Zones;
import io.redtier.operator.rediscluster.autoscaling.PeakMeter;
import io.redtier.operator.rediscluster.execution.PlanExecution;
import io.redtier.operator.rediscluster.inputs.ClusterAccess;
import io.redtier.operator.rediscluster.maintenance.Disruption;
import io.redtier.operator.rediscluster.maintenance.MaintenanceWindow;
import io.redtier.operator.rediscluster.model.AppliedTopology;
import io.redtier.operator.rediscluster.model.BlockingError;
import io.redtier.operator.rediscluster.model.ClusterNames;
import io.redtier.operator.rediscluster.model.ClusterPods;
import io.redtier.operator.rediscluster.model.ClusterSpec;
import io.redtier.operator.rediscluster.model.ExternalHost;
import io.redtier.operator.rediscluster.model.RetainedVolumes;
import io.redtier.operator.rediscluster.redis.ClusterCredentials;
import io.redtier.operator.rediscluster.redis.ObservedNodeConfig;
import io.redtier.operator.rediscluster.redis.TopologyObserver;
import io.redtier.operator.rediscluster.resources.NodeConfig;
import io.redtier.operator.rediscluster.rollout.Rollout;
import io.redtier.operator.rediscluster.tls.Certificates;
import io.redtier.operator.rediscluster.tls.PreparedTls;
import io.redtier.operator.rediscluster.tls.TlsMove;
import io.redtier.operator.rediscluster.users.UserReconciliation;
import io.redtier.operator.rediscluster.users.UserSetup;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Observes a RedisCluster: its spec, its pods, and what each node says. Thread-safe. */
@Singleton
public final class ObservationStep {

    private final TopologyObserver observer;
    private final PlanExecution execution;
    private final SpecValidation validation;
    private final UserReconciliation users;
    private final Certificates certificates;
    private final PeakMeter peaks;
    private final Clock clock;
    private final Duration fileRefresh;
    private final Duration startGrace;
    private final Zones zones = new Zones();

    ObservationStep(
            TopologyObserver observer,
            PlanExecution execution,
            SpecValidation validation,
            UserReconciliation users,
            Certificates certificates,
            PeakMeter peaks,
            Clock clock,
            OperatorConfig config) {
        this.observer = observer;
        this.execution = execution;
        this.validation = validation;
        this.users = users;
        this.certificates = certificates;
        this.peaks = peaks;
        this.clock = clock;
        this.fileRefresh = config.rediscluster().fileRefresh();
        this.startGrace = config.rediscluster().startGrace();
    }

    /**
     * The observed state of a RedisCluster.
     *
     * @param error what keeps the spec from being applied
     * @param credentials with which the operator connects to the Redis nodes
     * @param config compares the directives of the Redis nodes with the spec
     * @param configured the result of setting those directives
     * @param needsCopies whether a rolling update needs the replicas that the spec removes
     * @param nodes the replies of the Redis nodes and sentinels, and the plan that follows from them
     */
    public record Observed(
            Optional<BlockingError> error,
            ClusterAccess access,
            ClusterCredentials credentials,
            ConfigReconciliation config,
            ConfigReconciliation.Result configured,
            boolean needsCopies,
            ClusterPods pods,
            ClusterObservation nodes) {

        public NodeAnswers answers() {
            return new NodeAnswers(credentials, pods, needsCopies, config.readings(), nodes);
        }

        public Observed with(ConfigReconciliation.Result result) {
            return new Observed(error, access, credentials, config, result, needsCopies, pods, nodes);
        }

        public Observed with(ClusterObservation other) {
            return new Observed(error, access, credentials, config, configured, needsCopies, pods, other);
        }

        private Observed with(ClusterAccess other) {
            return new Observed(error, other, credentials, config, configured, needsCopies, pods, nodes);
        }
    }

    /** @param recent are used if they fit, so that a silent node costs its time limit only once */
    public Observed observe(
            RedisCluster cluster,
            MaintenanceWindow window,
            Optional<NodeAnswers> recent,
            Context<RedisCluster> context) {
        Observed seen = observe(cluster, Rollout.of(cluster, context).needsCopies(), true, window, recent, context);
        ClusterAccess access = seen.access();
        List<String> acl = seen.pods().data().stream()
                .flatMap(pod -> seen.config().readings().users(pod.name()).orElse(List.of()).stream())
                .toList();
        return seen.with(access.with(access.users()
                .map(setup -> users.keepLostPasswords(cluster, setup, access.passwords(), acl, context))));
    }

    /** Observes for an operator that is not the leader, so that its first reconciliation as the leader is fast. */
    public void warmUp(RedisCluster cluster, Context<RedisCluster> context) {
        try {
            observe(cluster, false, false, MaintenanceWindow.ALWAYS, Optional.empty(), context);
        } finally {
            // The leader may store other values, so these must never stand in for a deleted Secret.
            users.forget(cluster);
            certificates.forget(cluster);
        }
    }

    private Observed observe(
            RedisCluster cluster,
            boolean needsCopies,
            boolean acts,
            MaintenanceWindow window,
            Optional<NodeAnswers> recent,
            Context<RedisCluster> context) {
        Optional<String> externalHost = ExternalHost.of(cluster, context);
        SpecValidation.Validated spec = validation.validate(cluster, acts, externalHost, context);
        Optional<BlockingError> error = spec.error();
        Optional<UserSetup> setup = users.prepare(cluster, acts, error.isPresent(), spec.passwords(), context);
        ClusterAccess access = new ClusterAccess(spec.passwords(), setup, spec.tls(), externalHost);
        TlsMove tls =
                NodeConfig.tls(cluster, window.allows(Disruption.TLS_SWITCH), context, clock.instant(), fileRefresh);
        ClusterCredentials credentials = UserReconciliation.credentials(cluster, setup, spec.passwords(), context)
                .by(transport(cluster, tls, spec.tls()));
        boolean readsUsers = acts
                && !ClusterSpec.isPaused(cluster)
                && setup.isPresent()
                && users.isDue(cluster, setup.get().plan(), pods(cluster, context));
        boolean readsLoad = cluster.getSpec().getAutoscaling() != null
                || acts && peaks.isDue(cluster.getMetadata().getUid());
        ConfigReconciliation config =
                new ConfigReconciliation(cluster, context, tls, spec.tls(), readsUsers, readsLoad, zones);
        return recent.filter(answers -> error.isEmpty()
                        && answers.needsCopies() == needsCopies
                        && answers.credentials().equals(credentials)
                        && answers.readings().hasDirectivesOf(config.readings()))
                .map(answers -> new Observed(
                        error,
                        access,
                        credentials,
                        config.with(answers.readings()),
                        ConfigReconciliation.Result.none(),
                        needsCopies,
                        answers.pods(),
                        answers.nodes()))
                .orElseGet(() -> query(cluster, error, access, credentials, config, needsCopies, context));
    }

    /** Asks the same pods again, but not for their users or their load. No object may have changed since. */
    public NodeAnswers repeat(RedisCluster cluster, NodeAnswers earlier, Context<RedisCluster> context) {
        ObservedNodeConfig readings = earlier.readings().again();
        ClusterObservation nodes = NodeQueries.observe(
                RetainedVolumes.of(cluster, context).withLastPrimary(cluster),
                earlier.pods(),
                earlier.credentials(),
                observer,
                earlier.needsCopies(),
                execution.blockedSlots(cluster.getMetadata().getUid()),
                startGrace,
                readings);
        return new NodeAnswers(earlier.credentials(), earlier.pods(), earlier.needsCopies(), readings, nodes);
    }

    /** Queries the Redis nodes again in the same reconciliation, to plan for another spec or error. */
    public Observed observeAgain(
            RedisCluster cluster,
            Optional<BlockingError> error,
            boolean needsCopies,
            Observed earlier,
            Context<RedisCluster> context) {
        return query(cluster, error, earlier.access(), earlier.credentials(), earlier.config(), needsCopies, context);
    }

    /** While an error blocks the spec, the plan follows the spec that was applied last. Retained volumes name their primary. */
    private Observed query(
            RedisCluster cluster,
            Optional<BlockingError> error,
            ClusterAccess access,
            ClusterCredentials credentials,
            ConfigReconciliation config,
            boolean needsCopies,
            Context<RedisCluster> context) {
        RedisCluster wanted = RetainedVolumes.of(cluster, context)
                .withLastPrimary(
                        error.isEmpty() ? cluster : config.withKeysKept(AppliedTopology.inForce(cluster, context)));
        ClusterPods pods = pods(wanted, context);
        ClusterObservation nodes = NodeQueries.observe(
                wanted,
                pods,
                credentials,
                observer,
                needsCopies,
                execution.blockedSlots(cluster.getMetadata().getUid()),
                startGrace,
                config.readings());
        return new Observed(
                error, access, credentials, config, ConfigReconciliation.Result.none(), needsCopies, pods, nodes);
    }

    private ClusterPods pods(RedisCluster cluster, Context<RedisCluster> context) {
        return ClusterPods.of(
                cluster,
                context.getSecondaryResources(StatefulSet.class),
                context.getSecondaryResources(Pod.class),
                context.getSecondaryResources(PersistentVolumeClaim.class),
                pod -> zones.of(pod, context.getClient()));
    }

    private static Transport transport(RedisCluster cluster, TlsMove tls, PreparedTls certificates) {
        String host = ClusterNames.host(cluster, ClusterNames.primary(cluster));
        return certificates
                .files()
                .filter(files -> tls.on() || tls.since().isPresent())
                .map(files -> Transport.tls(files.trusted(), host, files.identity()))
                .map(secure -> tls.since().isPresent() ? secure.orPlain() : secure)
                // Without the CA, the handshake fails. A plain connection would send the passwords unencrypted.
                .orElseGet(() -> tls.on() ? Transport.tls("", host, "") : Transport.PLAIN);
    }
}
