package io.redtier.operator.rediscluster.model;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.redtier.compiler.directives.DirectiveNames;
import io.redtier.compiler.requests.FailoverRequest;
import io.redtier.crds.rediscluster.ClientCertificates;
import io.redtier.crds.rediscluster.ClusterModeSpec;
import io.redtier.crds.rediscluster.DisruptionBudgetMode;
import io.redtier.crds.rediscluster.EvictionPolicy;
import io.redtier.crds.rediscluster.ExporterSpec;
import io.redtier.crds.rediscluster.Mode;
import io.redtier.crds.rediscluster.PersistenceMode;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.rediscluster.RedisClusterStatus;
import io.redtier.crds.rediscluster.SentinelSpec;
import io.redtier.crds.rediscluster.TlsSpec;
import io.redtier.operator.migration.model.Following;
import io.redtier.operator.rediscluster.plan.SentinelSettings;
import io.redtier.operator.rediscluster.sentinel.TopologySpec;
import io.redtier.operator.rediscluster.sharding.ShardsSpec;
import io.redtier.operator.rediscluster.sharding.Slots;
import io.redtier.operator.rediscluster.sharding.SourceLayout;
import io.redtier.runtime.document.values.Durations;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/** What follows from the spec of a RedisCluster, which the API server has completed with its defaults. Pure. */
public final class ClusterSpec {

    /** On a RedisCluster: the id of the approval request that a person approves. */
    public static final String APPROVE = "redtier.io/approve";

    private ClusterSpec() {}

    /** Number of data pods, primaries counted. */
    public static int dataPods(RedisCluster cluster) {
        return isSharded(cluster) ? shards(cluster).pods() : cluster.getSpec().getReplicas() + 1;
    }

    /** Whether the mode is Cluster. */
    public static boolean isSharded(RedisCluster cluster) {
        return cluster.getSpec().getMode() == Mode.Cluster;
    }

    public static boolean hasSentinels(RedisCluster cluster) {
        return cluster.getSpec().getMode() == Mode.Sentinel;
    }

    /** Returns whether a former Standalone RedisCluster still waits for its replicas. Only an effective spec has none. */
    public static boolean isBecomingSentinel(RedisCluster cluster) {
        return hasSentinels(cluster) && cluster.getSpec().getReplicas() == 0;
    }

    /** Returns whether the spec asks for volumes, so that any pod may have one. */
    public static boolean isPersistent(RedisCluster cluster) {
        return cluster.getSpec().getPersistence().getMode() != PersistenceMode.None;
    }

    /** Returns whether every pod keeps its data on a volume. */
    public static boolean isDurable(RedisCluster cluster) {
        return PersistenceMode.inEffect(cluster) != PersistenceMode.None;
    }

    public static boolean isAddingPersistence(RedisCluster cluster) {
        return isPersistent(cluster) && !isDurable(cluster);
    }

    /** Whether a pod that does not run now may have data later, which nobody else has. */
    private static boolean keepsData(RedisCluster cluster) {
        return isPersistent(cluster) || Restoration.isUnderWay(cluster);
    }

    /** Whether the containers of Redis have a limit of {@code resource}, such as memory. */
    public static boolean hasLimit(RedisCluster cluster, String resource) {
        return Optional.ofNullable(cluster.getSpec().getResources())
                .map(ResourceRequirements::getLimits)
                .filter(limits -> limits.containsKey(resource))
                .isPresent();
    }

    /** The directives of {@code spec.config} that count, by the names that all servers know. */
    public static SortedMap<String, String> config(RedisCluster cluster) {
        return DirectiveNames.canonical(cluster.getSpec().getConfig());
    }

    /** Returns the conditions of the stored status, which are empty for a new RedisCluster. */
    public static List<Condition> conditions(RedisCluster cluster) {
        return Optional.ofNullable(cluster.getStatus())
                .map(RedisClusterStatus::getConditions)
                .orElse(List.of());
    }

    public static boolean isPaused(RedisCluster cluster) {
        return Boolean.TRUE.equals(cluster.getSpec().getPaused());
    }

    /** What a person allows by the annotation {@link #APPROVE}; empty when nothing. */
    public static String approved(RedisCluster cluster) {
        return Optional.ofNullable(cluster.getMetadata().getAnnotations())
                .map(annotations -> annotations.get(APPROVE))
                .orElse("");
    }

    /** The failover that a person asks for by the annotation {@link FailoverRequest#ANNOTATION}. */
    public static Optional<FailoverRequest> failoverRequest(RedisCluster cluster, Instant now) {
        return Optional.ofNullable(cluster.getMetadata().getAnnotations())
                .map(annotations -> annotations.get(FailoverRequest.ANNOTATION))
                .flatMap(FailoverRequest::parse)
                .filter(request -> request.isWithin(FailoverRequest.LIFETIME, now));
    }

    public static boolean hasPassword(RedisCluster cluster) {
        return Boolean.TRUE.equals(cluster.getSpec().getAuth().getEnabled());
    }

    /** Returns whether the operator generates the administrator's password. */
    public static boolean generatesPassword(RedisCluster cluster) {
        return hasPassword(cluster)
                && (cluster.getSpec().getAuth().getPasswordSecretRef() == null || restrictsDefaultUser(cluster));
    }

    /** Returns whether the user default has the permissions of apps. */
    public static boolean restrictsDefaultUser(RedisCluster cluster) {
        return cluster.getSpec().getAuth().restrictsDefaultUser();
    }

    /** Name of the Secret that holds the password; call it only when there is one. */
    public static String passwordSecret(RedisCluster cluster) {
        return generatesPassword(cluster)
                ? ClusterNames.authSecret(cluster)
                : cluster.getSpec().getAuth().getPasswordSecretRef().getName();
    }

    /** Key of the password in that Secret; call it only when there is one. */
    public static String passwordKey(RedisCluster cluster) {
        return generatesPassword(cluster)
                ? ClusterNames.PASSWORD_KEY
                : cluster.getSpec().getAuth().getPasswordSecretRef().getKey();
    }

    /** Whether clients are to use TLS. */
    public static boolean wantsTls(RedisCluster cluster) {
        TlsSpec tls = cluster.getSpec().getTls();
        return tls != null && !Boolean.FALSE.equals(tls.getEnabled());
    }

    /** Returns whether the nodes use TLS now, which differs from the spec while a change is pending. */
    public static boolean servesTls(RedisCluster cluster) {
        return cluster.getStatus() == null || cluster.getStatus().getTls() == null
                ? wantsTls(cluster)
                : Boolean.TRUE.equals(cluster.getStatus().getTls().getEnabled());
    }

    /** What clients are to show of themselves; None without TLS. */
    public static ClientCertificates clientCertificates(RedisCluster cluster) {
        return wantsTls(cluster) && cluster.getSpec().getTls().getClientCertificates() != null
                ? cluster.getSpec().getTls().getClientCertificates()
                : ClientCertificates.None;
    }

    /** Whether there are metrics of Redis. */
    public static boolean hasExporter(RedisCluster cluster) {
        ExporterSpec exporter = cluster.getSpec().getExporter();
        return exporter != null && !Boolean.FALSE.equals(exporter.getEnabled());
    }

    /** Whether Prometheus is told of these metrics by a PodMonitor. */
    public static boolean hasPodMonitor(RedisCluster cluster) {
        return hasExporter(cluster)
                && cluster.getSpec().getMonitoring() != null
                && Boolean.TRUE.equals(cluster.getSpec().getMonitoring().getPodMonitor());
    }

    public static boolean managesDisruptionBudgets(RedisCluster cluster) {
        return cluster.getSpec().getPodDisruptionBudget().getMode() == DisruptionBudgetMode.Managed;
    }

    /** The image of all pods: the one that is given, or {@code version} as the tag of {@code repository}. */
    public static String image(RedisCluster cluster, String repository) {
        String image = cluster.getSpec().getImage();
        return image != null ? image : repository + ":" + cluster.getSpec().getVersion();
    }

    /** The sentinels that are asked for, with the defaults of what is not written; call it only when there are some. */
    public static SentinelSpec sentinel(RedisCluster cluster) {
        SentinelSpec given =
                Optional.ofNullable(cluster.getSpec().getSentinel()).orElseGet(SentinelSpec::new);
        SentinelSpec complete = new SentinelSpec();
        complete.setReplicas(Optional.ofNullable(given.getReplicas()).orElse(3));
        complete.setQuorum(Optional.ofNullable(given.getQuorum()).orElse(2));
        complete.setDownAfter(Optional.ofNullable(given.getDownAfter()).orElse("5s"));
        complete.setFailoverTimeout(
                Optional.ofNullable(given.getFailoverTimeout()).orElse("10s"));
        complete.setParallelSyncs(Optional.ofNullable(given.getParallelSyncs()).orElse(1));
        complete.setConfirmPrimaryAutomatically(given.getConfirmPrimaryAutomatically());
        complete.setPrimaryName(given.getPrimaryName());
        complete.setResources(given.getResources());
        return complete;
    }

    /** Whether all nodes refuse requests while some slots have no primary; in mode Cluster. */
    public static boolean requiresFullCoverage(RedisCluster cluster) {
        return Optional.ofNullable(cluster.getSpec().getCluster())
                .map(ClusterModeSpec::getRequireFullCoverage)
                .orElse(false);
    }

    /** The part that the planner of mode Cluster works with; call it only in that mode. */
    public static ShardsSpec shards(RedisCluster cluster) {
        String nodeTimeout = Optional.ofNullable(cluster.getSpec().getCluster())
                .map(ClusterModeSpec::getNodeTimeout)
                .orElse("5s");
        return new ShardsSpec(
                Restoration.shards(cluster).or(() -> Following.shards(cluster)).orElseGet(() -> cluster.getSpec()
                        .getShards()),
                cluster.getSpec().getReplicas(),
                Durations.parse(nodeTimeout).toMillis(),
                keepsData(cluster),
                isAddingPersistence(cluster),
                evictsAnyKey(cluster),
                approved(cluster));
    }

    /** Returns the shards of the source that the Redis nodes replicate; empty unless they do so in Cluster mode. */
    public static Optional<SourceLayout> sourceLayout(RedisCluster cluster) {
        return Following.relayAddress(cluster)
                .filter(relay -> Following.shards(cluster).isPresent())
                .map(relay -> new SourceLayout(
                        Following.slots(cluster).stream().map(Slots::parseAll).toList(), relay));
    }

    /** Whether Redis may drop any key when its memory is full, so that nobody relies on one. */
    public static boolean evictsAnyKey(RedisCluster cluster) {
        return EvictionPolicy.of(cluster.getSpec()).name().startsWith("ALLKEYS");
    }

    /** The part that the topology planner of the other modes works with. */
    public static TopologySpec topology(RedisCluster cluster) {
        boolean hasSentinels = hasSentinels(cluster);
        SentinelSpec sentinel = hasSentinels ? sentinel(cluster) : null;
        return new TopologySpec(
                cluster.getMetadata().getName(),
                dataPods(cluster),
                hasSentinels ? sentinel.getReplicas() : 0,
                hasSentinels
                        ? new SentinelSettings(
                                sentinel.getQuorum(),
                                Durations.parse(sentinel.getDownAfter()).toMillis(),
                                Durations.parse(sentinel.getFailoverTimeout()).toMillis(),
                                sentinel.getParallelSyncs())
                        : null,
                keepsData(cluster),
                approved(cluster),
                IsolationFencing.isOn(cluster),
                !hasSentinels || !Boolean.FALSE.equals(sentinel.getConfirmPrimaryAutomatically()));
    }
}
