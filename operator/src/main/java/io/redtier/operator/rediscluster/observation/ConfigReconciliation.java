package io.redtier.operator.rediscluster.observation;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.redtier.crds.conditions.RedisClusterConditions.ConfigurationApplied;
import io.redtier.crds.rediscluster.EvictionPolicy;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.network.Zones;
import io.redtier.operator.rediscluster.config.AcceptedConfig;
import io.redtier.operator.rediscluster.config.ConfigChange;
import io.redtier.operator.rediscluster.config.DefaultDirectives;
import io.redtier.operator.rediscluster.config.MaxMemory;
import io.redtier.operator.rediscluster.config.RedisConf;
import io.redtier.operator.rediscluster.conversion.SentinelConversion;
import io.redtier.operator.rediscluster.execution.LiveConfigSync;
import io.redtier.operator.rediscluster.execution.LiveConfigSync.SyncResult;
import io.redtier.operator.rediscluster.model.AnnouncedHostnames;
import io.redtier.operator.rediscluster.model.BlockingError;
import io.redtier.operator.rediscluster.model.ClusterPods;
import io.redtier.operator.rediscluster.model.ClusterSpec;
import io.redtier.operator.rediscluster.network.AvailabilityZones;
import io.redtier.operator.rediscluster.plan.NodeView;
import io.redtier.operator.rediscluster.plan.Step;
import io.redtier.operator.rediscluster.redis.AofRewrites;
import io.redtier.operator.rediscluster.redis.ClusterCredentials;
import io.redtier.operator.rediscluster.redis.ObservedNodeConfig;
import io.redtier.operator.rediscluster.resources.NodeConfig;
import io.redtier.operator.rediscluster.tls.PreparedTls;
import io.redtier.operator.rediscluster.tls.TlsDirectives;
import io.redtier.operator.rediscluster.tls.TlsMove;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Reconciles Redis' directives on running nodes; one object for each reconciliation. Not thread-safe. */
public final class ConfigReconciliation {

    private final RedisCluster cluster;
    private final Context<RedisCluster> context;
    private final TlsMove tls;
    private final PreparedTls certificates;
    private final SortedMap<String, String> inForce;
    private final ObservedNodeConfig readings;
    private final Zones zones;

    /**
     * @param tls how the nodes are to be spoken to
     * @param users whether nodes are to be asked for their users, too
     * @param load the same for their load
     */
    ConfigReconciliation(
            RedisCluster cluster,
            Context<RedisCluster> context,
            TlsMove tls,
            PreparedTls certificates,
            boolean users,
            boolean load,
            Zones zones) {
        this.zones = zones;
        this.cluster = cluster;
        this.context = context;
        this.tls = tls;
        this.certificates = certificates;
        ConfigChange change = NodeConfig.change(
                cluster, context, tls.on(), certificates, DefaultDirectives.initial(cluster), Set.of());
        this.inForce = change.inForce();
        Set<String> names = new TreeSet<>(change.names());
        names.add(RedisConf.MAXMEMORY);
        names.add(RedisConf.PRIORITY);
        names.add(RedisConf.REPLICAS_TO_WRITE);
        names.add(AvailabilityZones.DIRECTIVE);
        switch (cluster.getSpec().getPersistence().getMode()) {
            case AppendOnly -> names.add(AofRewrites.APPEND_ONLY);
            case Snapshot -> names.add(RedisConf.SAVE);
            case None -> {}
        }
        if (ClusterSpec.isBecomingSentinel(cluster)) {
            names.add(SentinelConversion.CONFIRMATION);
        }
        if (ClusterSpec.isSharded(cluster)) {
            names.addAll(List.of(AnnouncedHostnames.HOSTNAME, AnnouncedHostnames.ENDPOINT_TYPE));
            names.add(RedisConf.BUS_PROTECTION);
        }
        this.readings = new ObservedNodeConfig(names, users, load, !ClusterSpec.isPaused(cluster));
    }

    private ConfigReconciliation(ConfigReconciliation other, ObservedNodeConfig readings) {
        this.zones = other.zones;
        this.cluster = other.cluster;
        this.context = other.context;
        this.tls = other.tls;
        this.certificates = other.certificates;
        this.inForce = other.inForce;
        this.readings = readings;
    }

    /** Returns the same comparison with directives that have already been read. */
    ConfigReconciliation with(ObservedNodeConfig read) {
        return new ConfigReconciliation(this, read);
    }

    /**
     * Returns the eviction policy that pods start with. Without a ConfigMap, returns that of a running Redis node; empty for
     * a new RedisCluster.
     */
    public Optional<String> evictionPolicy() {
        return Stream.concat(Stream.of(inForce), new TreeMap<>(readings.all()).values().stream())
                .flatMap(directives -> Stream.ofNullable(directives.get(RedisConf.EVICTION_POLICY)))
                .findFirst();
    }

    /** Returns a blocked spec with {@code noeviction} if that is in effect, so that no plan treats the keys as dispensable. */
    RedisCluster withKeysKept(RedisCluster blocked) {
        if (!evictionPolicy().equals(Optional.of(EvictionPolicy.NOEVICTION.directiveValue()))) {
            return blocked;
        }
        RedisCluster kept = Serialization.clone(blocked);
        kept.getSpec().getMemory().setPolicy(EvictionPolicy.NOEVICTION);
        return kept;
    }

    /** To be filled while the nodes are asked. */
    public ObservedNodeConfig readings() {
        return readings;
    }

    /**
     * How it went.
     *
     * @param refusal what Redis refuses; empty when it takes all
     * @param accepted what the objects are to carry; empty when something was refused, or nothing was tried
     * @param done what was set on nodes
     * @param unknown directives that the spec names and the servers of this version do not have, each with what to do
     * @param missed names of the running pods that may lack directives of the spec
     */
    public record Result(
            Optional<BlockingError> refusal,
            Optional<AcceptedConfig> accepted,
            List<Step> done,
            List<String> unknown,
            List<String> missed) {

        static Result none() {
            return new Result(Optional.empty(), Optional.empty(), List.of(), List.of(), List.of());
        }

        public Result with(List<? extends Step> more) {
            List<Step> all = new ArrayList<>(done);
            all.addAll(more);
            return new Result(refusal, accepted, all, unknown, missed);
        }
    }

    /** Gives the nodes what the spec asks for. */
    public Result apply(
            LiveConfigSync liveConfig,
            ClusterCredentials credentials,
            ClusterObservation observation,
            ClusterPods pods,
            RiskyForks forks) {
        List<NodeView> nodes = observation.configurable();
        Set<Pod> all = context.getSecondaryResources(Pod.class);
        DefaultDirectives defaults = NodeConfig.defaults(cluster, context, readings.all());
        ConfigChange change = NodeConfig.change(cluster, context, tls.on(), certificates, defaults, Set.of());
        Map<String, Map<String, String>> byPod = RedisConf.byPod(
                cluster,
                MaxMemory.of(cluster, context),
                all,
                observation.sentinels().barred(),
                readings::of);
        SyncResult synced = liveConfig.sync(
                credentials,
                change,
                nodes,
                readings,
                AvailabilityZones.addTo(
                        AnnouncedHostnames.addTo(
                                RedisConf.withoutSnapshots(byPod, forks.withoutSnapshots()),
                                cluster,
                                readings.all(),
                                readings::knowsAllHostnames),
                        cluster,
                        all,
                        readings::of,
                        pod -> zones.of(pod, context.getClient())));
        List<String> unknown = synced.unknown().entrySet().stream()
                .map(entry -> "spec.config." + entry.getKey() + ": there is no such directive in " + entry.getValue()
                        + "; remove it")
                .toList();
        Result result = new Result(
                synced.refusal()
                        .or(() -> synced.asked() ? Optional.empty() : reportedRefusal())
                        .map(message -> new BlockingError(ConfigurationApplied.REFUSED, message)),
                Optional.empty(),
                List.copyOf(synced.done()),
                unknown,
                synced.missed());
        if (result.refusal().isPresent()) {
            return result;
        }
        // Nodes that serve and can't be asked now must not find something in their file that they would not start with.
        boolean untried = !synced.asked() && !pods.ready().isEmpty();
        ConfigChange taken = untried
                ? change.withPreviousDirectives()
                : NodeConfig.change(cluster, context, tls.on(), certificates, defaults, synced.learned())
                        .withEarlierValues(readings.all().values());
        AcceptedConfig untold = defaults.recordIn(AcceptedConfig.of(
                taken,
                synced.everywhere() && nodes.size() == observation.nodes().size()));
        AcceptedConfig accepted = tls.since()
                .map(at -> untold.withNote(TlsMove.SINCE, at.toString()))
                .orElse(untold);
        return new Result(Optional.empty(), Optional.of(accepted), result.done(), unknown, synced.missed());
    }

    /** While no Redis node answers, a refusal of this spec still holds. The pods would not start with its directives. */
    private Optional<String> reportedRefusal() {
        return Optional.ofNullable(cluster.getStatus())
                .flatMap(status -> ConfigurationApplied.TYPE.findIn(status.getConditions()))
                .filter(ConfigurationApplied.REFUSED::matches)
                .filter(condition -> Objects.equals(
                        condition.getObservedGeneration(), cluster.getMetadata().getGeneration()))
                .map(Condition::getMessage)
                .filter(LiveConfigSync::isRefusal);
    }

    /** Returns whether a Redis node had not completed a change of {@code announceHostnames} when it was observed. */
    public boolean isChangingHostnames() {
        return readings.all().values().stream().anyMatch(has -> !AnnouncedHostnames.isApplied(cluster, has));
    }

    /** How the nodes are to be spoken to. */
    public TlsMove tls() {
        return tls;
    }

    /** Whether clients are to use TLS after {@link #apply} has had {@code result}. */
    public boolean speaksTls(Result result) {
        return TlsDirectives.areOn(result.accepted().map(AcceptedConfig::live).orElse(inForce));
    }

    /** While the spec can't be applied: has a primary take writes again after an interrupted failover. */
    public List<? extends Step> allowWrites(
            LiveConfigSync liveConfig, ClusterCredentials credentials, ClusterObservation observation) {
        if (!ClusterSpec.hasSentinels(cluster)) {
            return List.of();
        }
        Map<String, String> open =
                Map.of(RedisConf.REPLICAS_TO_WRITE, inForce.getOrDefault(RedisConf.REPLICAS_TO_WRITE, "0"));
        return liveConfig.apply(credentials, observation.configurable(), readings, open);
    }
}
