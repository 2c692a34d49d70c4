package io.redtier.operator.rediscluster.resources;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Pod;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.redtier.compiler.directives.DirectiveNames;
import io.redtier.crds.rediscluster.ClientCertificates;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.connection.PodOwnership;
import io.redtier.operator.rediscluster.config.AcceptedConfig;
import io.redtier.operator.rediscluster.config.ConfigChange;
import io.redtier.operator.rediscluster.config.ConfigFile;
import io.redtier.operator.rediscluster.config.DefaultDirectives;
import io.redtier.operator.rediscluster.config.MaxMemory;
import io.redtier.operator.rediscluster.config.RedisConf;
import io.redtier.operator.rediscluster.model.ClusterNames;
import io.redtier.operator.rediscluster.model.ClusterSpec;
import io.redtier.operator.rediscluster.model.ExternalAccessTls;
import io.redtier.operator.rediscluster.tls.PreparedTls;
import io.redtier.operator.rediscluster.tls.TlsDirectives;
import io.redtier.operator.rediscluster.tls.TlsFiles;
import io.redtier.operator.rediscluster.tls.TlsMove;
import io.redtier.operator.rediscluster.tls.TlsPods;
import io.redtier.operator.rediscluster.tls.TlsPolicy;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The directives that the objects of a RedisCluster carry in one reconciliation: what its nodes have taken. Stateless.
 */
public final class NodeConfig {

    static final String FILE = "redis.conf";

    private NodeConfig() {}

    /** Before there are nodes to ask. */
    public static AcceptedConfig initial(RedisCluster cluster) {
        return AcceptedConfig.of(
                change(
                        cluster,
                        Optional.empty(),
                        ClusterSpec.wantsTls(cluster),
                        clientAuthentication(cluster),
                        List.of(),
                        DefaultDirectives.initial(cluster),
                        Set.of()),
                true);
    }

    /** A new RedisCluster has no clients that need time to receive their certificate. */
    private static String clientAuthentication(RedisCluster cluster) {
        return switch (ClusterSpec.clientCertificates(cluster)) {
            case None -> "no";
            case Optional -> "optional";
            case Required -> "yes";
        };
    }

    /** Returns the defaults for the running pods, whose directives {@code present} has by pod name. */
    public static DefaultDirectives defaults(
            RedisCluster cluster, Context<RedisCluster> context, Map<String, Map<String, String>> present) {
        Optional<ConfigMap> map = map(cluster, context);
        MaxMemory maxMemory = MaxMemory.of(cluster, context);
        return DefaultDirectives.of(
                maxMemory,
                PodOwnership.pods(maxMemory.set().stream().toList(), context.getSecondaryResources(Pod.class)),
                present,
                inForce(map),
                map.map(found -> found.getMetadata().getAnnotations()).orElse(Map.of()));
    }

    /**
     * What the spec wants beside what the ConfigMap says is in force.
     *
     * @param tls whether nodes are to speak TLS
     */
    public static ConfigChange change(
            RedisCluster cluster,
            Context<RedisCluster> context,
            boolean tls,
            PreparedTls certificates,
            DefaultDirectives defaults,
            Set<String> learned) {
        Optional<ConfigMap> map = map(cluster, context);
        boolean withoutNotice = certificates.files().flatMap(TlsFiles::client).isPresent()
                && (map.isEmpty() || Preconditions.isNew(cluster, context));
        return change(
                cluster,
                map,
                tls,
                withoutNotice ? clientAuthentication(cluster) : certificates.clientAuthentication(),
                TlsPods.sentinels(context),
                defaults,
                learned);
    }

    /** How the nodes are to be spoken to, by what the ConfigMap says of it. */
    public static TlsMove tls(
            RedisCluster cluster, boolean maySwitch, Context<RedisCluster> context, Instant now, Duration notice) {
        Optional<ConfigMap> map = map(cluster, context).filter(any -> !Preconditions.isNew(cluster, context));
        boolean on = TlsDirectives.areOn(inForce(map));
        // Outside the maintenance window, running nodes stay as they are.
        boolean wanted = (maySwitch || map.isEmpty() ? ClusterSpec.wantsTls(cluster) : on)
                || ExternalAccessTls.of(cluster, on, context) == ExternalAccessTls.KEPT;
        return TlsMove.next(
                wanted,
                on,
                map.map(present -> Optional.ofNullable(present.getMetadata().getAnnotations())
                        .orElse(Map.of())),
                TlsPods.of(wanted, on, context),
                now,
                notice);
    }

    private static Optional<ConfigMap> map(RedisCluster cluster, Context<RedisCluster> context) {
        return context.getSecondaryResourcesAsStream(ConfigMap.class)
                .filter(map -> map.getMetadata().getName().equals(ClusterNames.configMap(cluster)))
                .findFirst();
    }

    /** Returns the directives that the Redis nodes accepted last; empty before there is a ConfigMap. */
    public static SortedMap<String, String> inForce(RedisCluster cluster, Context<RedisCluster> context) {
        return inForce(map(cluster, context));
    }

    private static SortedMap<String, String> inForce(Optional<ConfigMap> map) {
        return map.map(ConfigMap::getData)
                .map(data -> DirectiveNames.canonical(ConfigFile.parse(data.getOrDefault(FILE, ""))))
                .orElseGet(TreeMap::new);
    }

    private static ConfigChange change(
            RedisCluster cluster,
            Optional<ConfigMap> map,
            boolean tls,
            String clients,
            List<Pod> sentinels,
            DefaultDirectives defaults,
            Set<String> learned) {
        SortedMap<String, String> inForce = inForce(map);
        boolean sharded = ClusterSpec.isSharded(cluster);
        // A renewed certificate is no reason to let others in until every client has it.
        boolean insists = ClusterSpec.clientCertificates(cluster) == ClientCertificates.Required
                && "yes".equals(inForce.get(TlsDirectives.CLIENTS));
        // While TLS is being disabled, the nodes keep the policy that the spec no longer has.
        TlsPolicy policy = ClusterSpec.wantsTls(cluster)
                ? TlsPolicy.of(cluster.getSpec().getTls()).reachableBy(sentinels)
                : TlsPolicy.read(inForce);
        Map<String, String> ofTls = tls
                ? TlsDirectives.on(sharded, insists ? "yes" : clients, policy)
                : inForce.containsKey(TlsDirectives.PORT) ? TlsDirectives.off(sharded) : Map.of();
        return ConfigChange.of(
                RedisConf.live(cluster, ofTls),
                defaults.addTo(ClusterSpec.config(cluster)),
                inForce,
                map.map(present -> present.getMetadata().getAnnotations()).orElse(Map.of()),
                learned,
                Optional.ofNullable(cluster.getMetadata().getGeneration()).orElse(0L));
    }
}
