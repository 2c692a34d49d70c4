package io.redtier.compiler.rules;

import io.fabric8.kubernetes.api.model.LabelSelector;
import io.redtier.compiler.rules.ClusterFacts.NamespaceAccess;
import io.redtier.crds.ClusterKind;
import io.redtier.crds.MemoryReserve;
import io.redtier.crds.externalredis.ExternalAddresses;
import io.redtier.crds.externalredis.ExternalProperties;
import io.redtier.crds.externalredis.ExternalRedis;
import io.redtier.crds.externalredis.ExternalRedisSpec;
import io.redtier.crds.externalredis.ExternalRedisStatus;
import io.redtier.crds.rediscluster.AccessSpec;
import io.redtier.crds.rediscluster.AllowedNamespaces;
import io.redtier.crds.rediscluster.AutoRecoverySpec;
import io.redtier.crds.rediscluster.EvictionPolicy;
import io.redtier.crds.rediscluster.MemorySpec;
import io.redtier.crds.rediscluster.Mode;
import io.redtier.crds.rediscluster.NodeRole;
import io.redtier.crds.rediscluster.PersistenceMode;
import io.redtier.crds.rediscluster.PersistenceSpec;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.rediscluster.RedisClusterSpec;
import io.redtier.crds.rediscluster.RedisClusterStatus;
import io.redtier.crds.rediscluster.RedisPorts;
import io.redtier.crds.rediscluster.SentinelSpec;
import io.redtier.crds.rediscluster.SourcePhase;
import io.redtier.crds.rediscluster.SourceSpec;
import io.redtier.crds.rediscluster.SourceStatus;
import io.redtier.crds.rediscluster.TlsSpec;
import io.redtier.crds.rediscluster.TlsStatus;
import io.redtier.crds.usage.ClusterUsageStatus;
import io.redtier.crds.usage.NamespaceUsage;
import io.redtier.runtime.document.ClusterEntry;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What the rules must know of a RedisCluster or an ExternalRedis. Immutable.
 *
 * @param id which
 * @param mode how clients find its primary, or its primaries
 * @param tls whether it speaks TLS
 * @param access whose policies it admits
 * @param reservePercent what its caches leave free; null for the default, which explicit puts ignore
 * @param route where clients find it
 * @param overBudget the namespaces whose caches must store no new values
 * @param source the ExternalRedis of which it is a copy; null if there is none
 */
public record ClusterFacts(
        ClusterId id,
        ClusterEntry.Mode mode,
        boolean tls,
        NamespaceAccess access,
        Integer reservePercent,
        Route route,
        Server server,
        Set<String> overBudget,
        Source source) {

    private static final String NO_EVICTION = "noeviction";

    /** A kind in {@code status.pendingApprovals}. */
    private static final String END_EVICTION = "EndEviction";

    /**
     * Where clients find a Redis.
     *
     * @param endpoints {@code host:port} of data nodes, in mode Sentinel of sentinels
     * @param primaryName by which sentinels know the primary; null without sentinels
     * @param host of the primary; in mode Cluster of any node, which names the others
     * @param port of the same
     */
    public record Route(List<String> endpoints, String primaryName, String host, int port) {}

    /**
     * The properties of a Redis server that decide which policies it can serve.
     *
     * @param replicas number of replicas of each primary
     * @param evictionPolicy Redis' {@code maxmemory-policy}; null if that is not known yet
     * @param durable whether it keeps its data when it restarts; null if that is not known
     * @param observed whether the operator has reached it, so that a property that is null is not reported by the server
     * @param sharded whether it is a proxy that requires the keys of a script to be in one hash slot
     * @param missingCommands the optional commands that it does not have
     * @param evictCachedValues whether the operator evicts cached values; null if a RedisCluster leaves that unset
     * @param autoRecovery whether the operator may give up data to restore writes
     * @param settings null for an ExternalRedis
     */
    public record Server(
            int replicas,
            String evictionPolicy,
            Boolean durable,
            boolean observed,
            boolean sharded,
            List<String> missingCommands,
            Boolean evictCachedValues,
            boolean autoRecovery,
            Settings settings) {}

    /**
     * What the spec of a RedisCluster asks for, which decides the remedy if the server is unsuitable.
     *
     * @param hasEvictionPolicy whether {@code memory.policy} is set, so that it does not follow the persistence
     */
    public record Settings(PersistenceMode persistence, boolean hasEvictionPolicy) {

        private static Settings of(RedisClusterSpec spec) {
            return new Settings(
                    Optional.ofNullable(spec.getPersistence())
                            .map(PersistenceSpec::getMode)
                            .orElse(PersistenceMode.None),
                    spec.getMemory() != null && spec.getMemory().getPolicy() != null);
        }
    }

    /**
     * The ExternalRedis that a RedisCluster copies.
     *
     * @param promoted whether the copy has stopped following and accepts writes
     */
    public record Source(ClusterId id, boolean promoted) {}

    /** Reads them off the object; fields that the schema would have filled count as their defaults. */
    public static ClusterFacts of(RedisCluster cluster) {
        RedisClusterSpec spec = cluster.getSpec();
        ClusterId id = ClusterId.of(cluster);
        return new ClusterFacts(
                id,
                servedMode(cluster),
                speaksTls(cluster),
                NamespaceAccess.of(spec.getAccess()).with(AllowedPrefixes.of(spec.getAccess())),
                chosenReserve(spec.getMemory()),
                services(id, servedMode(cluster), spec.getSentinel()),
                new Server(
                        spec.getReplicas() == null ? 0 : spec.getReplicas(),
                        evictionPolicy(cluster),
                        PersistenceMode.inEffect(cluster) == PersistenceMode.AppendOnly,
                        true,
                        false,
                        List.of(),
                        spec.getMemory() == null ? null : spec.getMemory().getEvictCachedValues(),
                        AutoRecoverySpec.isEnabledIn(spec),
                        Settings.of(spec)),
                overBudget(cluster),
                source(cluster));
    }

    /** An owner who lets the operator evict values has declared them replaceable, so explicit puts obey the reserve. */
    private static Integer chosenReserve(MemorySpec memory) {
        if (memory == null) {
            return null;
        }
        return Boolean.TRUE.equals(memory.getEvictCachedValues())
                ? Integer.valueOf(MemoryReserve.percent(memory.getReservePercent()))
                : memory.getReservePercent();
    }

    /** A Standalone that becomes Sentinel is reached through its Service until the status names the sentinels. */
    private static ClusterEntry.Mode servedMode(RedisCluster cluster) {
        boolean lacksSentinels = Optional.ofNullable(cluster.getStatus())
                .map(RedisClusterStatus::getEndpoints)
                .filter(endpoints -> endpoints.getPrimary() != null && endpoints.getSentinel() == null)
                .isPresent();
        return lacksSentinels
                ? ClusterEntry.Mode.Standalone
                : mode(cluster.getSpec().getMode());
    }

    private static Source source(RedisCluster cluster) {
        Optional<SourceStatus> status = Optional.ofNullable(cluster.getStatus()).map(RedisClusterStatus::getSource);
        return status.map(SourceStatus::getExternalRedis)
                .or(() -> Optional.ofNullable(cluster.getSpec().getSource()).map(SourceSpec::getExternalRedis))
                .map(name -> new Source(
                        ClusterId.of(
                                ClusterKind.ExternalRedis, cluster.getMetadata().getNamespace(), name),
                        status.map(SourceStatus::getPhase).orElse(null) == SourcePhase.Promoted))
                .orElse(null);
    }

    private static Set<String> overBudget(RedisCluster cluster) {
        return Optional.ofNullable(cluster.getStatus())
                .map(RedisClusterStatus::getUsage)
                .map(ClusterUsageStatus::getNamespaces)
                .orElse(List.of())
                .stream()
                .filter(namespace -> namespace.getOverBudgetSince() != null)
                .map(NamespaceUsage::getName)
                .collect(Collectors.toSet());
    }

    /** Of an ExternalRedis: what its spec says and the operator has found. */
    public static ClusterFacts of(ExternalRedis external) {
        ExternalRedisSpec spec = external.getSpec();
        ExternalRedisStatus found = Optional.ofNullable(external.getStatus()).orElseGet(ExternalRedisStatus::new);
        ExternalProperties properties = ExternalProperties.of(spec, found);
        return new ClusterFacts(
                ClusterId.of(external),
                mode(spec.getMode()),
                spec.getTls() != null && !Boolean.FALSE.equals(spec.getTls().getEnabled()),
                NamespaceAccess.of(spec.getAccess()).with(AllowedPrefixes.of(spec.getAccess())),
                spec.getMemory() == null ? null : spec.getMemory().getReservePercent(),
                route(spec, found),
                new Server(
                        ExternalAddresses.nodes(found, NodeRole.Replica).size(),
                        properties.evictionPolicy(),
                        properties.durable(),
                        found.getServer() != null,
                        properties.sharded(),
                        properties.missingCommands(),
                        false,
                        false,
                        null),
                Set.of(),
                null);
    }

    private static Route route(ExternalRedisSpec spec, ExternalRedisStatus found) {
        List<String> endpoints = ExternalAddresses.endpoints(spec);
        boolean sentinel = spec.getMode() == Mode.Sentinel;
        List<String> primaries = sentinel ? ExternalAddresses.nodes(found, NodeRole.Primary) : endpoints;
        String first = (primaries.isEmpty() ? endpoints : primaries).get(0);
        return new Route(
                endpoints,
                sentinel ? spec.getSentinel().getPrimaryName() : null,
                ExternalAddresses.host(first),
                ExternalAddresses.port(first));
    }

    /** A running one says itself how it is spoken to, since it takes a while to move. */
    public static boolean speaksTls(RedisCluster cluster) {
        if (cluster.getStatus() == null) {
            TlsSpec wanted = cluster.getSpec().getTls();
            return wanted != null && !Boolean.FALSE.equals(wanted.getEnabled());
        }
        TlsStatus tls = cluster.getStatus().getTls();
        return tls != null && Boolean.TRUE.equals(tls.getEnabled());
    }

    private static ClusterEntry.Mode mode(Mode mode) {
        if (mode == Mode.Cluster) {
            return ClusterEntry.Mode.Cluster;
        }
        return mode == Mode.Sentinel ? ClusterEntry.Mode.Sentinel : ClusterEntry.Mode.Standalone;
    }

    /** Redis keeps evicting while the change to a derived {@code noeviction} waits for its approval. */
    private static String evictionPolicy(RedisCluster cluster) {
        boolean stillEvicts =
                Optional.ofNullable(cluster.getStatus())
                        .map(RedisClusterStatus::getPendingApprovals)
                        .orElse(List.of())
                        .stream()
                        .anyMatch(approval -> END_EVICTION.equals(approval.getKind()));
        return stillEvicts && cluster.getSpec().getMemory().getPolicy() == null
                ? "other than " + NO_EVICTION
                : EvictionPolicy.of(cluster.getSpec()).directiveValue();
    }

    /** Returns whether an allowed namespace may use a key, or all keys with a prefix. */
    public boolean allowsPrefix(String namespace, String prefix) {
        return access.prefixes().allow(id, namespace, prefix);
    }

    /** Whether Redis may throw away keys to make room. */
    public boolean evicts() {
        return server.evictionPolicy() != null && !NO_EVICTION.equals(server.evictionPolicy());
    }

    /** The cluster as the document describes it. */
    public ClusterEntry entry() {
        return new ClusterEntry(
                mode, route.endpoints(), route.primaryName(), tls, id.bindingPath(), server.sharded(), reservePercent);
    }

    /** The host that leads to the primary; in mode Cluster to any node, which names the others. */
    public String primaryHost() {
        return route.host();
    }

    /** The port of {@link #primaryHost()}. */
    public int primaryPort() {
        return route.port();
    }

    private static Route services(ClusterId id, ClusterEntry.Mode mode, SentinelSpec settings) {
        boolean sentinel = mode == ClusterEntry.Mode.Sentinel;
        String primary = host(id, "");
        return new Route(
                List.of(
                        sentinel
                                ? host(id, "-sentinel") + ":" + RedisPorts.SENTINEL
                                : primary + ":" + RedisPorts.REDIS),
                sentinel
                        ? Optional.ofNullable(settings)
                                .map(SentinelSpec::getPrimaryName)
                                .orElse(id.name())
                        : null,
                primary,
                RedisPorts.REDIS);
    }

    private static String host(ClusterId id, String suffix) {
        return id.name() + suffix + "." + id.namespace() + ".svc";
    }

    /**
     * The namespaces whose policies a RedisCluster admits besides its own. Immutable as long as the selector is left alone.
     *
     * @param all whether all are
     * @param selector of the namespaces' labels; null: none but its own
     */
    public record NamespaceAccess(boolean all, LabelSelector selector, AllowedPrefixes prefixes) {

        /** Admits its own namespace alone. */
        public static final NamespaceAccess SAME = new NamespaceAccess(false, null, AllowedPrefixes.ANY);

        /** Admits every namespace. */
        public static final NamespaceAccess ALL = new NamespaceAccess(true, null, AllowedPrefixes.ANY);

        /** Reads only the namespaces of a spec, which may be null. */
        public static NamespaceAccess of(AccessSpec access) {
            AllowedNamespaces allowed = access == null ? null : access.getAllowedNamespaces();
            if (allowed == null || allowed.getFrom() == null) {
                return SAME;
            }
            return switch (allowed.getFrom()) {
                case Same -> SAME;
                case All -> ALL;
                case Selector -> matching(allowed.getSelector());
            };
        }

        /** Admits the namespaces that {@code selector} matches. */
        public static NamespaceAccess matching(LabelSelector selector) {
            return new NamespaceAccess(false, selector, AllowedPrefixes.ANY);
        }

        /** Returns the same namespaces with a rule for their key prefixes. */
        public NamespaceAccess with(AllowedPrefixes rule) {
            return new NamespaceAccess(all, selector, rule);
        }

        /**
         * Whether policies of a namespace are admitted.
         *
         * @param own the namespace of the RedisCluster
         * @param namespace the namespace of the policy
         * @param labels its labels; may be null
         */
        public boolean admits(String own, String namespace, Map<String, String> labels) {
            return all || own.equals(namespace) || LabelSelectors.matches(selector, labels == null ? Map.of() : labels);
        }
    }
}
