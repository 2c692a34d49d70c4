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
import io.redtier.operator.rediscluster.maintenance.Disruption;
import io.redtier.operator.rediscluster.maintenance.MaintenanceWindow;
import io.redtier.operator.rediscluster.model.AppliedTopology;
import io.redtier.operator.rediscluster.model.BlockingError;
import io.redtier.operator.rediscluster.model.ClusterNames;
import io.redtier.operator.rediscluster.model.ClusterPods;
import io.redtier.operator.rediscluster.model.RetainedVolumes;
import io.redtier.operator.rediscluster.redis.ClusterCredentials;
import io.redtier.operator.rediscluster.redis.ObservedNodeConfig;
import io.redtier.operator.rediscluster.redis.TopologyObserver;
import io.redtier.operator.rediscluster.resources.NodeConfig;
import io.redtier.operator.rediscluster.rollout.Rollout;
import io.redtier.operator.rediscluster.tls.Certificates;
import io.redtier.operator.rediscluster.tls.TlsMove;
import io.redtier.operator.rediscluster.users.UserReconciliation;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.time.Duration;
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
     * Observed state of a RedisCluster, as one step of a reconciliation passes it to the next.
     *
     * @param error what keeps the spec from being applied; empty when nothing does
     * @param credentials for its nodes
     * @param config compares Redis' directives
     * @param configured what the nodes made of these
     * @param needsCopies whether a rollout needs the replicas that the spec asks for no more
     * @param pods its pods
     * @param nodes what follows from what their nodes say
     */
    public record Observed(
            Optional<BlockingError> error,
            ClusterCredentials credentials,
            ConfigReconciliation config,
            ConfigReconciliation.Result configured,
            boolean needsCopies,
            ClusterPods pods,
            ClusterObservation nodes) {

        /** Returns the observation of the current reconciliation, for a {@code ConditionSource}. */
        public static Observed of(Context<RedisCluster> context) {
            return context.managedWorkflowAndDependentResourceContext().getMandatory(Observed.class, Observed.class);
        }

        public NodeAnswers answers() {
            return new NodeAnswers(credentials, pods, needsCopies, config.readings(), nodes);
        }

        public Observed with(ConfigReconciliation.Result result) {
            return new Observed(error, credentials, config, result, needsCopies, pods, nodes);
        }
    }

    /** @param recent are used if they fit, so that a silent node costs its time limit only once */
    public Observed observe(
            RedisCluster cluster,
            MaintenanceWindow window,
            Optional<NodeAnswers> recent,
            Context<RedisCluster> context) {
        // What the nodes hold says how many of them may go, and what they make of a change whether it goes on.
        Observed seen = observe(cluster, Rollout.of(cluster, context).needsCopies(), true, window, recent, context);
        users.keepLostPasswords(cluster, seen.pods(), seen.config().readings(), context);
        return seen;
    }

    /** The same for an operator that does not act yet: whatever takes long the first time is done then. */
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
        Optional<BlockingError> error = validation.error(cluster, acts, context);
        users.prepare(cluster, acts, error.isPresent(), context);
        TlsMove tls =
                NodeConfig.tls(cluster, window.allows(Disruption.TLS_SWITCH), context, clock.instant(), fileRefresh);
        ClusterCredentials credentials = users.credentials(cluster, context).by(transport(cluster, tls, context));
        boolean readsUsers = acts && users.isDue(cluster, pods(cluster, context), context);
        boolean readsLoad = cluster.getSpec().getAutoscaling() != null
                || acts && peaks.isDue(cluster.getMetadata().getUid());
        ConfigReconciliation config = new ConfigReconciliation(cluster, context, tls, readsUsers, readsLoad, zones);
        return recent.filter(answers -> error.isEmpty()
                        && answers.needsCopies() == needsCopies
                        && answers.credentials().equals(credentials)
                        && answers.readings().hasDirectivesOf(config.readings()))
                .map(answers -> new Observed(
                        error,
                        credentials,
                        config.with(answers.readings()),
                        ConfigReconciliation.Result.none(),
                        needsCopies,
                        answers.pods(),
                        answers.nodes()))
                .orElseGet(() -> observe(cluster, error, credentials, config, needsCopies, context));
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

    /**
     * While an error blocks the spec, plans are made for the one that was applied last; on retained volumes by what is
     * noted of them.
     */
    public Observed observe(
            RedisCluster cluster,
            Optional<BlockingError> error,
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
        return new Observed(error, credentials, config, ConfigReconciliation.Result.none(), needsCopies, pods, nodes);
    }

    private ClusterPods pods(RedisCluster cluster, Context<RedisCluster> context) {
        return ClusterPods.of(
                cluster,
                context.getSecondaryResources(StatefulSet.class),
                context.getSecondaryResources(Pod.class),
                context.getSecondaryResources(PersistentVolumeClaim.class),
                pod -> zones.of(pod, context.getClient()));
    }

    private static Transport transport(RedisCluster cluster, TlsMove tls, Context<RedisCluster> context) {
        String host = ClusterNames.host(cluster, ClusterNames.primary(cluster));
        return Certificates.files(context)
                .filter(files -> tls.on() || tls.since().isPresent())
                .map(files -> Transport.tls(files.trusted(), host, files.identity()))
                .map(secure -> tls.since().isPresent() ? secure.orPlain() : secure)
                // Without the CA, the handshake fails. A plain connection would send the passwords unencrypted.
                .orElseGet(() -> tls.on() ? Transport.tls("", host, "") : Transport.PLAIN);
    }
}
