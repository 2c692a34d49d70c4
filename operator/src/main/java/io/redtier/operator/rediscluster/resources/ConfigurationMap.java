package io.redtier.operator.rediscluster.resources;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.processing.dependent.kubernetes.BooleanWithUndefined;
import io.javaoperatorsdk.operator.processing.dependent.kubernetes.KubernetesDependent;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.Labels;
import io.redtier.operator.migration.model.Following;
import io.redtier.operator.rediscluster.config.AcceptedConfig;
import io.redtier.operator.rediscluster.config.RedisConf;
import io.redtier.operator.rediscluster.inputs.DesiredState;
import io.redtier.operator.rediscluster.inputs.WorkflowInput;
import io.redtier.operator.rediscluster.model.AnnouncedHostnames;
import io.redtier.operator.rediscluster.model.AppliedTopology;
import io.redtier.operator.rediscluster.model.ClusterNames;
import io.redtier.operator.rediscluster.model.ClusterPods;
import io.redtier.operator.rediscluster.model.ClusterSpec;
import io.redtier.operator.rediscluster.model.DataVolumes;
import io.redtier.operator.rediscluster.model.IsolationFencing;
import io.redtier.operator.rediscluster.model.PodIdentity;
import io.redtier.operator.rediscluster.model.Restoration;
import io.redtier.operator.rediscluster.model.UpgradeRecord;
import io.redtier.operator.rediscluster.persistence.SetReplacement;
import io.redtier.operator.rediscluster.plan.DownAfterStep;
import io.redtier.operator.rediscluster.plan.SentinelSettings;
import io.redtier.operator.rediscluster.tls.TlsDirectives;
import io.redtier.operator.rediscluster.tls.TlsMove;
import io.redtier.operator.rediscluster.upgrade.RunningServer;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * ConfigMap with the configuration files and scripts of all pods. The start scripts are the start-up gate, which keeps
 * a restarted primary from replacing newer data of its replicas.
 */
@KubernetesDependent(useSSA = BooleanWithUndefined.TRUE)
public class ConfigurationMap extends OwnedResource<ConfigMap> {

    /** The scripts, by the names under which pods find them. */
    public static final List<String> SCRIPTS = List.of(
            "common.sh",
            "identity.sh",
            "volume.sh",
            "incomplete-files.sh",
            "incomplete-primary.sh",
            "volume-cleanup.sh",
            "damaged-files.sh",
            "server-change.sh",
            "aof-holes.sh",
            "snapshot.sh",
            "stale-data.sh",
            "stale-data-rules.sh",
            "placeholders.sh",
            "verify-backup.sh",
            "start-redis.sh",
            "start-cluster.sh",
            "start-sentinel.sh",
            "restore-down-after.sh",
            "lone-sentinel.sh",
            "hand-over.sh",
            "hand-over-sentinel.sh",
            "start-fence.sh",
            "fence.sh",
            "fence-rules.sh",
            "connection.sh",
            "reserved-connection.sh",
            "probe.sh");

    private static final String SENTINEL_CONF = """
            # Rendered from the RedisCluster; the operator tells sentinels what to watch.
            protected-mode no
            daemonize no
            logfile ""
            sentinel deny-scripts-reconfig yes
            sentinel resolve-hostnames no
            sentinel announce-hostnames no
            """;

    /** What a restarted primary waits for a failover beyond the time that a failover is given, in seconds. */
    private static final int GATE_MARGIN_SECONDS = 5;

    private static final String DEFAULT_MAX_CLIENTS = "10000";

    public ConfigurationMap() {
        super(ConfigMap.class, ClusterNames::configMap);
    }

    @Override
    protected ConfigMap desired(RedisCluster cluster, WorkflowInput input, Context<RedisCluster> context) {
        DesiredState state = input.state();
        ConfigMap map = desired(cluster, state.dataPods(), state.config());
        if (ClusterSpec.isAddingPersistence(cluster)) {
            map.getData().merge("start.env", podsWithoutVolume(cluster, context), String::concat);
        }
        return map;
    }

    /** Returns the variable of {@code has_volume} in volume.sh. New pods get no volume until their StatefulSet has claims. */
    private static String podsWithoutVolume(RedisCluster cluster, Context<RedisCluster> context) {
        boolean all = ClusterPods.redisSet(cluster, context.getSecondaryResources(StatefulSet.class))
                .filter(set -> !SetReplacement.hasClaims(set))
                .isPresent();
        String uids = DataVolumes.podsWithout(context.getSecondaryResources(Pod.class))
                .map(pod -> pod.getMetadata().getUid())
                .sorted()
                .collect(Collectors.joining(" "));
        return "WITHOUT_VOLUME=\"" + (all ? "all" : uids) + "\"\n";
    }

    /**
     * The ConfigMap.
     *
     * @param dataPods how many data pods there have to be now; more than the spec asks for during a scale-in
     * @param config the directives that nodes are to have
     */
    public static ConfigMap desired(RedisCluster cluster, int dataPods, AcceptedConfig config) {
        boolean tls = TlsDirectives.areOn(config.live());
        ConfigMapBuilder map = new ConfigMapBuilder()
                .withMetadata(OwnedMetadata.of(cluster, ClusterNames.configMap(cluster), Labels.REDIS))
                .editMetadata()
                .addToAnnotations(config.notes())
                .addToAnnotations(AppliedTopology.note(cluster))
                .addToAnnotations(UpgradeRecord.annotations(cluster))
                .endMetadata()
                .addToData(NodeConfig.FILE, RedisConf.render(cluster, config.live()))
                .addToData(PodIdentity.FILE, PodIdentity.file(cluster))
                .addToData("sentinel.conf", SENTINEL_CONF + (tls ? TlsDirectives.ofSentinels() : ""))
                .addToData("start.env", startEnvironment(cluster, dataPods));
        if (tls || config.notes().containsKey(TlsMove.SINCE)) {
            map.addToData("transport", config.notes().containsKey(TlsMove.SINCE) ? "either" : "tls");
        }
        if (!ClusterNames.monitored(cluster).equals(ClusterNames.primary(cluster))) {
            map.addToData(ClusterNames.PRIMARY_NAME_FILE, ClusterNames.monitored(cluster));
        }
        SCRIPTS.forEach(script -> map.addToData(script, script(script)));
        return map.build();
    }

    /** What the start script has to know and may change without a restart of the pods. */
    private static String startEnvironment(RedisCluster cluster, int dataPods) {
        return cluster.getSpec()
                        .getMemory()
                        .percentOfLimit()
                        .map(percent -> "MAXMEMORY_PERCENT=" + percent + "\n")
                        .orElse("")
                + (Restoration.isUnderWay(cluster)
                        ? "STORE=" + ClusterNames.host(cluster, ClusterNames.restore(cluster)) + "\n"
                        : "")
                + (Following.isFollowing(cluster) ? "FOLLOWING=yes\n" : "")
                + (IsolationFencing.isOn(cluster) ? "FENCE_ISOLATED_PRIMARY=yes\n" : "")
                + RunningServer.startVariable(cluster)
                + maxClients(cluster)
                + repair(cluster)
                + peers(cluster, dataPods);
    }

    /** Returns the variable of reserved-connection.sh. The file redis.conf changes only after a Redis node has answered. */
    private static String maxClients(RedisCluster cluster) {
        return Optional.ofNullable(cluster.getSpec().getConfig())
                .map(config -> config.get("maxclients"))
                .or(() -> Optional.of(DEFAULT_MAX_CLIENTS))
                .filter(limit -> limit.matches("[1-9][0-9]{0,8}"))
                .map(limit -> "MAXCLIENTS=" + limit + "\n")
                .orElse("");
    }

    /** Returns the variables of damaged-files.sh. The shell runs them, so only a well-formed approval is passed on. */
    private static String repair(RedisCluster cluster) {
        String approved = ClusterSpec.approved(cluster);
        return "NAMESPACE=" + cluster.getMetadata().getNamespace() + "\n"
                + (approved.matches("[0-9a-f]{16}") ? "APPROVED_REPAIR=" + approved + "\n" : "");
    }

    private static String peers(RedisCluster cluster, int dataPods) {
        if (ClusterSpec.isSharded(cluster)) {
            return "SHARDS=" + ClusterSpec.shards(cluster).shards() + "\nPEERS=\""
                    + hosts(
                            ClusterNames.primary(cluster),
                            dataPods,
                            ClusterNames.host(cluster, ClusterNames.nodesService(cluster)))
                    + "\"\nGATE_SECONDS="
                    + gateSeconds(ClusterSpec.shards(cluster).patienceMillis())
                    + "\nPERSISTENT=" + (ClusterSpec.isPersistent(cluster) ? "yes" : "no") + "\n"
                    + (AnnouncedHostnames.areOn(cluster)
                            ? "ANNOUNCED_DOMAIN=" + AnnouncedHostnames.domain(cluster) + "\n"
                            : "")
                    + (Following.hasCopy(cluster) ? sourceShards(cluster) : "");
        }
        // More pods than the spec asks for have been started for the volumes of an earlier RedisCluster, or still hand
        // over.
        boolean becomesSentinel = ClusterSpec.isBecomingSentinel(cluster);
        int replicas = Math.max(becomesSentinel ? 1 : cluster.getSpec().getReplicas(), dataPods - 1);
        return "REPLICAS=" + replicas + "\nFORMED=" + (wasFormed(cluster) ? "yes" : "no") + "\n"
                + (becomesSentinel ? "BECOMES_SENTINEL=yes\n" : "")
                + (ClusterSpec.hasSentinels(cluster) ? sentinels(cluster) : "SENTINELS=\"\"\nGATE_SECONDS=0\n");
    }

    /** Returns the variables of placeholders.sh. */
    private static String sourceShards(RedisCluster cluster) {
        return ClusterSpec.sourceLayout(cluster)
                .map(layout -> IntStream.range(0, layout.shards().size())
                        .mapToObj(shard -> Following.relayPort(shard) + ":"
                                + layout.shards().get(shard))
                        .collect(Collectors.joining(
                                " ", "SOURCE_SHARDS=\"", "\"\nSOURCE_RELAY=" + layout.relay() + "\n")))
                .orElse("SOURCE_SHARDS=\"\"\n");
    }

    /** Whether there has ever been a primary, so that what is on the volumes is of this RedisCluster. */
    private static boolean wasFormed(RedisCluster cluster) {
        return cluster.getStatus() != null && cluster.getStatus().getLastPrimary() != null;
    }

    private static String sentinels(RedisCluster cluster) {
        SentinelSettings settings = ClusterSpec.topology(cluster).settings();
        return "SENTINELS=\""
                + hosts(
                        ClusterNames.sentinel(cluster),
                        ClusterSpec.sentinel(cluster).getReplicas(),
                        ClusterNames.host(cluster, ClusterNames.sentinelNodesService(cluster)))
                + "\"\nGATE_SECONDS=" + gateSeconds(settings.downAfterMillis() + settings.failoverTimeoutMillis())
                + "\nQUORUM=" + settings.quorum()
                + "\nDOWN_AFTER_MILLIS=" + settings.downAfterMillis()
                + "\nLOWERED_DOWN_AFTER_MILLIS=" + DownAfterStep.LOWERED_MILLIS
                + "\nFAILOVER_TIMEOUT_MILLIS=" + settings.failoverTimeoutMillis()
                + "\nPARALLEL_SYNCS=" + settings.parallelSyncs() + "\n";
    }

    /** The names of the pods of a StatefulSet, by its headless Service. */
    private static String hosts(String statefulSet, int pods, String service) {
        return IntStream.range(0, pods)
                .mapToObj(i -> statefulSet + "-" + i + "." + service)
                .collect(Collectors.joining(" "));
    }

    private static long gateSeconds(long failoverMillis) {
        return (failoverMillis + 999) / 1000 + GATE_MARGIN_SECONDS;
    }

    /** Returns one of the operator's shell scripts. */
    public static String script(String name) {
        try (InputStream in = ConfigurationMap.class.getResourceAsStream("/redtier/rediscluster/" + name)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException("the operator's own script " + name + " cannot be read", e);
        }
    }
}
