package io.redtier.crds.rediscluster;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.crd.generator.annotation.SchemaFrom;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.fabric8.kubernetes.model.annotation.SpecReplicas;
import java.util.List;
import java.util.Map;
import lombok.Data;

/** What a RedisCluster should be. Every property is explained, with unit and default, by its description. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@ValidationRule(
        value = "has(self.version) != has(self.image)",
        message = "set either version: \"8.8\", which runs the image redis:8.8, or image, but not both")
@ValidationRule(
        value = "!has(self.server) || !has(self.image)",
        message = "server has no effect with image; remove server, or replace image with version",
        fieldPath = ".server")
@ValidationRule(
        value = "!has(self.server) || self.server != 'Valkey' || !has(self.version) || !self.version.startsWith('7.')",
        message = "use a Valkey version of 8.0 or later, for example \"9.1\"",
        fieldPath = ".version")
@ValidationRule(
        value = "self.mode != 'Sentinel' || self.replicas >= 1",
        message = "Sentinel mode requires at least 1 replica to fail over to; set replicas: 2",
        fieldPath = ".replicas")
@ValidationRule(
        value = "self.mode != 'Standalone' || self.replicas == 0",
        message = "Standalone mode has a single node; set replicas: 0, or use Sentinel mode",
        fieldPath = ".replicas")
@ValidationRule(
        value = "self.mode != 'Cluster' || has(self.shards)",
        message = "Cluster mode requires shards; set shards: 3",
        fieldPath = ".shards",
        reason = "FieldValueRequired")
@ValidationRule(
        value = "self.mode == 'Cluster' || !has(self.shards)",
        message = "shards has no effect outside Cluster mode; remove it",
        fieldPath = ".shards")
@ValidationRule(
        value = "self.mode == 'Cluster' || !has(self.cluster)",
        message = "cluster has no effect outside Cluster mode; remove it",
        fieldPath = ".cluster")
@ValidationRule(
        value = "self.mode != 'Cluster' || !has(self.sentinel)",
        message = "Cluster mode has no sentinels, because its nodes elect a new primary; remove sentinel",
        fieldPath = ".sentinel")
@ValidationRule(
        value = "self.mode != 'Standalone' || !has(self.sentinel) || (oldSelf.hasValue() &&"
                + " has(oldSelf.value().sentinel) && oldSelf.value().sentinel == self.sentinel)",
        message = RedisClusterSpec.SENTINEL_WITHOUT_EFFECT,
        fieldPath = ".sentinel",
        optionalOldSelf = true)
@ValidationRule(
        value = "has(self.memory.maxMemory) || has(self.memory.maxMemoryPercentOfLimit) || (has(self.resources) &&"
                + " has(self.resources.limits) && 'memory' in self.resources.limits)",
        message = "Redis needs a size; set memory: {maxMemory: 256Mi}, or resources: {limits: {memory: 1Gi}} to give"
                + " Redis 40% of that limit",
        fieldPath = ".memory.maxMemory",
        reason = "FieldValueRequired")
@ValidationRule(
        value = "!has(self.memory.maxMemoryPercentOfLimit) || (has(self.resources) && has(self.resources.limits) &&"
                + " 'memory' in self.resources.limits)",
        message =
                "maxMemoryPercentOfLimit requires resources.limits.memory; set that limit, for example to 1Gi, or use "
                        + "memory.maxMemory instead",
        fieldPath = ".memory.maxMemoryPercentOfLimit")
@ValidationRule(
        value =
                "!has(self.memory.maxMemory) || !isQuantity(string(self.memory.maxMemory)) || !has(self.resources) ||"
                        + " !has(self.resources.limits) || !('memory' in self.resources.limits) ||"
                        + " !isQuantity(string(self.resources.limits['memory'])) ||"
                        + " quantity(string(self.memory.maxMemory)).isLessThan(quantity(string(self.resources.limits['memory'])))",
        message =
                "maxMemory must be less than resources.limits.memory, or the container is OOM-killed before Redis evicts "
                        + "keys; leave room for buffers and forks",
        fieldPath = ".memory.maxMemory")
@ValidationRule(
        value = "!has(self.memory.evictCachedValues) || !self.memory.evictCachedValues || (has(self.memory.policy) ?"
                + " self.memory.policy == 'noeviction' : has(self.persistence) && has(self.persistence.mode) &&"
                + " self.persistence.mode == 'AppendOnly')",
        message = "evictCachedValues requires policy: noeviction, because Redis evicts keys itself with any other"
                + " policy; set policy: noeviction, or remove evictCachedValues",
        fieldPath = ".memory.evictCachedValues")
@ValidationRule(
        value = "!has(self.monitoring) || !has(self.monitoring.podMonitor) || !self.monitoring.podMonitor ||"
                + " (has(self.exporter) && (!has(self.exporter.enabled) || self.exporter.enabled))",
        message = "a PodMonitor requires an exporter to scrape; also set spec.exporter: {enabled: true}",
        fieldPath = ".monitoring.podMonitor")
@ValidationRule(
        value = "(has(self.auth) && has(self.auth.enabled) ? self.auth.enabled : true) == (has(oldSelf.auth) &&"
                + " has(oldSelf.auth.enabled) ? oldSelf.auth.enabled : true)",
        message = "auth.enabled is immutable; create a new RedisCluster with the auth you want and migrate the data",
        fieldPath = ".auth.enabled")
@ValidationRule(
        value = "(has(self.sentinel) && has(self.sentinel.primaryName) ? self.sentinel.primaryName : '') =="
                + " (has(oldSelf.sentinel) && has(oldSelf.sentinel.primaryName) ? oldSelf.sentinel.primaryName : '')",
        message = "sentinel.primaryName is immutable, because clients and sentinels would lose the primary; set it only"
                + " on a new RedisCluster",
        fieldPath = ".sentinel.primaryName")
@ValidationRule(
        value = "(has(self.auth) && has(self.auth.defaultUser) && self.auth.defaultUser == 'Client') =="
                + " (has(oldSelf.auth) && has(oldSelf.auth.defaultUser) && oldSelf.auth.defaultUser == 'Client')",
        message =
                "auth.defaultUser is immutable; create a new RedisCluster with the value you want and migrate the data",
        fieldPath = ".auth.defaultUser")
@ValidationRule(
        value = "!has(self.externalAccess) || !has(self.cluster) || !has(self.cluster.announceHostnames) ||"
                + " !self.cluster.announceHostnames",
        message = "the gateway of externalAccess translates only pod addresses, not host names; remove"
                + " cluster.announceHostnames or externalAccess",
        fieldPath = ".cluster.announceHostnames")
@ValidationRule(
        value = "!has(self.externalAccess) || !has(self.auth) || !has(self.auth.enabled) || self.auth.enabled",
        message =
                "externalAccess exposes Redis to other networks and requires a password; remove externalAccess, or create"
                        + " a RedisCluster with auth enabled",
        fieldPath = ".externalAccess")
@ValidationRule(
        value = "!has(self.autoscaling) || self.mode != 'Standalone'",
        message = "Standalone mode has a single node; remove autoscaling, or use Sentinel or Cluster mode",
        fieldPath = ".autoscaling")
@ValidationRule(
        value = "!has(self.autoscaling) || !has(self.autoscaling.maxShards) || self.mode == 'Cluster'",
        message = "maxShards applies only to Cluster mode; set maxReplicas instead",
        fieldPath = ".autoscaling.maxShards")
@ValidationRule(
        value = "!has(self.restoreFrom) || (has(oldSelf.restoreFrom) && self.restoreFrom == oldSelf.restoreFrom)",
        message =
                "a backup can be restored only into a new RedisCluster; leave restoreFrom unchanged here, and create a "
                        + "new RedisCluster with restoreFrom",
        fieldPath = ".restoreFrom")
@ValidationRule(
        value = "!has(self.source) || has(oldSelf.source)",
        message = "only a new RedisCluster can follow a source, because the copy replaces all data; create a new"
                + " RedisCluster with source",
        fieldPath = ".source")
@ValidationRule(
        value = "!has(self.source) || !has(self.restoreFrom)",
        message = "the copy of the source would replace the restored data; remove either source or restoreFrom",
        fieldPath = ".source")
@ValidationRule(
        value = "self.mode != 'Standalone' || !has(self.replicaReads) || self.replicaReads == 'AnyZone'",
        message = "Standalone mode has no replicas; remove replicaReads, or use Sentinel or Cluster mode",
        fieldPath = ".replicaReads")
@ValidationRule(
        value = "!has(self.services) || ((!has(self.services.read) || self.mode != 'Cluster')"
                + " && (!has(self.services.sentinel) || self.mode == 'Sentinel'))",
        message = "Cluster mode has no read Service, and only Sentinel mode has a sentinel Service; remove the settings"
                + " of the missing Service",
        fieldPath = ".services")
@ValidationRule(
        value = "!has(self.externalAccess) || !has(self.externalAccess.nodePorts) || self.mode == 'Sentinel'"
                + " || !(has(self.externalAccess.nodePorts.sentinel) || has(self.externalAccess.nodePorts.firstSentinelPod)"
                + " || (self.mode == 'Cluster' ? has(self.externalAccess.nodePorts.read)"
                + " : has(self.externalAccess.nodePorts.firstRedisPod)))",
        message = "Standalone mode has only the ports redis and read, and Cluster mode only redis and firstRedisPod;"
                + " remove the other ports",
        fieldPath = ".externalAccess.nodePorts")
@ValidationRule(
        value = ConfigRules.REPLICAS_TO_WRITE,
        message = ConfigRules.REPLICAS_TO_WRITE_MESSAGE,
        fieldPath = ".config",
        optionalOldSelf = true)
@Data
public class RedisClusterSpec {

    /** Told of {@code sentinel}. */
    public static final String SENTINEL_WITHOUT_EFFECT =
            "Standalone mode has no sentinels; remove sentinel, or set mode: Sentinel and replicas: 2";

    /** The remedy for a change of {@code mode} or {@code persistence.mode} that is rejected. */
    static final String MOVE_THE_DATA = "move the data to a new RedisCluster, as described in docs/change-mode.md";

    /** Told of {@code image}. */
    public static final String IMAGE =
            "use the form registry/name:tag, without https:// or spaces, such as registry.example.com/redis:8.8.4";

    @JsonPropertyDescription(
            "Standalone: one Redis node without failover. Sentinel: one primary with replicas and automatic failover."
                    + " Cluster: keys are sharded across several primaries, each with replicas and automatic failover. "
                    + "Standalone can be changed to Sentinel. Any other change needs a new RedisCluster.")
    @Required
    @ValidationRule(
            value = "self == oldSelf || (oldSelf == 'Standalone' && self == 'Sentinel')",
            message = "mode can change only from Standalone to Sentinel; " + MOVE_THE_DATA,
            messageExpression = "'mode cannot be changed from ' + oldSelf + ' to ' + self + '; " + MOVE_THE_DATA + "'")
    private Mode mode;

    // No default in the schema: the field is not allowed together with image.
    @JsonPropertyDescription("The product that version refers to: Redis or Valkey. Changing it starts a rolling update,"
            + " and is rejected if the new server cannot read the data. Not allowed with image. Default: Redis.")
    private Server server;

    @JsonPropertyDescription(
            "Version of the server, such as \"8.8\" or \"8.8.4\": Redis 7.0 or later, or Valkey 8.0 or"
                    + " later. The pods run the image redis:<version> or valkey/valkey:<version>. Set either this field or image.")
    @Size(max = 16)
    @ValidationRule(
            value = "self.matches('^([7-9]|[1-9][0-9])[.][0-9]{1,3}([.][0-9]{1,3})?$')",
            message = "use a quoted version of 7.0 or later, for example \"8.8\" or \"8.8.4\"; for another tag or "
                    + "registry, set image instead")
    private String version;

    @JsonPropertyDescription("Container image of Redis 7.0 or later, or of Valkey 8.0 or later, such as "
            + "registry.example.com/redis:8.8.4. Set either this field or version.")
    @Size(min = 1, max = 512)
    @ValidationRule(
            value = "self.matches('^[^[:space:]]*$') && !self.contains('://')",
            message = RedisClusterSpec.IMAGE)
    private String image;

    @JsonPropertyDescription("The modules of the image to load, in this order. An empty list loads none. Changing the"
            + " list starts a rolling update. Default: all modules of the image, without arguments.")
    @Size(max = 16)
    @ValidationRule(
            value = "self.all(m, self.exists_one(other, other.name == m.name))",
            message = "a module can be loaded only once; remove the duplicate")
    private List<ModuleSpec> modules;

    @JsonPropertyDescription(
            "Number of shards (primaries). Required in Cluster mode, and at least 3. When the number changes, the "
                    + "operator rebalances slots and their keys online until all primaries own an equal share. If the data "
                    + "would not fit into fewer shards, the scale-in is rejected in the status. No default.")
    @Max(64)
    @ValidationRule(
            value = "self >= 3",
            message =
                    "at least 3 primaries are needed so that two can elect a replica when one fails; set shards: 3, or use "
                            + "Sentinel mode")
    private Integer shards;

    @JsonPropertyDescription(
            "Number of replicas (per primary in Cluster mode), not counting the primary. Sentinel mode requires at "
                    + "least 1, and 2 is recommended. In Cluster mode 1 is recommended, because without a replica the slots of "
                    + "a failed primary are lost. Standalone mode has no replicas. Default: 0.")
    @Min(0)
    @Max(15)
    @Default("0")
    @SpecReplicas
    private Integer replicas;

    @JsonPropertyDescription("Sentinel settings, for Sentinel mode. Default: 3 sentinels with a quorum of 2.")
    private SentinelSpec sentinel;

    @JsonPropertyDescription("Redis Cluster settings, for Cluster mode. Default: the defaults of the nested fields.")
    private ClusterModeSpec cluster;

    @JsonPropertyDescription(
            "CPU and memory requests and limits of each Redis container. Default: requests of 100m CPU and enough "
                    + "memory for maxMemory, and no limits unless a LimitRange or ResourceQuota requires them.")
    @SchemaFrom(type = ResourcesSchema.class)
    private ResourceRequirements resources;

    @JsonPropertyDescription(
            "The memory limit for data and the eviction policy. Default: 40% of resources.limits.memory.")
    @Default("{}")
    private MemorySpec memory;

    @JsonPropertyDescription("Whether and how data is written to disk. Default: no persistence.")
    @Default("{}")
    private PersistenceSpec persistence;

    @JsonPropertyDescription("Prefers availability to data, for caches. When writes have been impossible for some time,"
            + " the operator approves the step that restores them with the best reachable copy, which can lose data."
            + " Changing it restarts no pod. Default: the operator waits for an administrator's approval.")
    private AutoRecoverySpec autoRecovery;

    @JsonPropertyDescription(
            "Redis configuration directives by name, for example tcp-keepalive: \"300\". Directives that other fields"
                    + " of this resource control are rejected. Default: none.")
    @Size(max = 128)
    @ValidationRule(
            value = "self.all(k, k.matches('" + ConfigRules.NAME + "'))",
            message = "directive names must be in lower case, as in redis.conf, for example tcp-keepalive",
            messageExpression = ConfigRules.NAME_MESSAGE)
    @ValidationRule(
            value = ConfigRules.MEMORY,
            message = "one of these directives is set by spec.memory; remove it from config",
            messageExpression = ConfigRules.MEMORY_MESSAGE)
    @ValidationRule(
            value = ConfigRules.PERSISTENCE,
            message = "one of these directives is set by spec.persistence; remove it from config",
            messageExpression = ConfigRules.PERSISTENCE_MESSAGE)
    @ValidationRule(
            value = ConfigRules.AUTH,
            message = "one of these directives is set by spec.auth; remove it from config",
            messageExpression = ConfigRules.AUTH_MESSAGE)
    @ValidationRule(value = ConfigRules.TLS, message = ConfigRules.TLS_MESSAGE)
    @ValidationRule(
            value = "!('cluster-enabled' in self)",
            message = "cluster-enabled is set by spec.mode; remove it from config")
    @ValidationRule(
            value = "!('cluster-node-timeout' in self)",
            message = "use spec.cluster.nodeTimeout instead of cluster-node-timeout")
    @ValidationRule(
            value = "!('cluster-require-full-coverage' in self)",
            message = "use spec.cluster.requireFullCoverage instead of cluster-require-full-coverage")
    @ValidationRule(
            value = ConfigRules.HOSTNAMES,
            message = "one of these directives is set by spec.cluster.announceHostnames; remove it from config",
            messageExpression = ConfigRules.HOSTNAMES_MESSAGE)
    @ValidationRule(
            value = ConfigRules.OWNED,
            message = "one of these directives is managed by the operator; remove it from config",
            messageExpression = ConfigRules.OWNED_MESSAGE)
    @ValidationRule(
            value = ConfigRules.DANGEROUS,
            message =
                    "one of these directives is not allowed, because it could run code or bypass security controls; remove it"
                            + " from config",
            messageExpression = ConfigRules.DANGEROUS_MESSAGE)
    @ValidationRule(
            value = ConfigRules.DEPRECATED,
            message = "one of these directives has a deprecated name; replace slave with replica",
            messageExpression = ConfigRules.DEPRECATED_MESSAGE)
    @ValidationRule(
            value = ConfigRules.PRIMARY_AUTH,
            message = ConfigRules.PRIMARY_AUTH_MESSAGE,
            optionalOldSelf = true)
    private Map<String, @Size(max = 4096) String> config;

    @JsonPropertyDescription(
            "Scales the number of shards or replicas based on memory usage, CPU usage and operations per second. "
                    + "Default: no autoscaling.")
    private AutoscalingSpec autoscaling;

    @JsonPropertyDescription("Scheduled backups. Default: none.")
    private BackupSpec backup;

    @JsonPropertyDescription(
            "The backup or the RDB files to restore into this new RedisCluster. The mode must match the backup; the number of shards "
                    + "can differ. Default: the RedisCluster starts empty.")
    private RestoreSpec restoreFrom;

    @JsonPropertyDescription("Another Redis that this new RedisCluster copies and then follows, for a migration or as"
            + " a standby. The RedisCluster is read-only until it is promoted. Default: none.")
    private SourceSpec source;

    @JsonPropertyDescription(
            "When the operator can make disruptive changes: restarts after a spec change, switchovers and slot "
                    + "migrations. Outside the window these changes are postponed. Repairs always run immediately. Default: "
                    + "changes are made at any time.")
    private MaintenanceWindowSpec maintenanceWindow;

    @JsonPropertyDescription("Authentication settings. Default: enabled, with a generated password.")
    @Default("{}")
    private AuthSpec auth;

    @JsonPropertyDescription(
            "TLS for all connections: from clients, and between Redis nodes and sentinels. It can be changed while "
                    + "clients are writing. Default: no TLS.")
    private TlsSpec tls;

    @JsonPropertyDescription(
            "Where the pods are scheduled. Default: spread across zones and Kubernetes nodes where possible.")
    @Default("{}")
    private SchedulingSpec scheduling;

    @JsonPropertyDescription("Protection of the pods against voluntary disruption. Default: Managed.")
    @Default("{}")
    private PodDisruptionBudgetSpec podDisruptionBudget;

    @JsonPropertyDescription(
            "Which namespaces can reference this RedisCluster in policies. Default: only the namespace of the RedisCluster.")
    @Default("{}")
    private AccessSpec access;

    @JsonPropertyDescription(
            "Restricts network access to the pods. To allow more clients, add your own NetworkPolicy. Default: see "
                    + "networkPolicy.enabled.")
    private NetworkPolicySpec networkPolicy;

    @JsonPropertyDescription("Exposes Redis to clients outside Kubernetes. New external access also needs tls, which"
            + " may have enabled: false. Default: not exposed.")
    private ExternalAccessSpec externalAccess;

    @JsonPropertyDescription("Labels, annotations, IP families and traffic distribution of each Service. Changing"
            + " them does not restart Redis. Default: the defaults of Kubernetes.")
    private ServicesSpec services;

    @JsonPropertyDescription("AnyZone: reads are spread over all replicas. PreferSameZone: the read Service and caches"
            + " with readFrom: PreferReplica use the replicas in the client's zone, or all replicas if that zone has"
            + " none. Default: AnyZone.")
    private ReplicaReads replicaReads;

    @JsonPropertyDescription(
            "Prometheus metrics for each Redis node. redis_exporter runs in separate pods, so enabling it does not "
                    + "restart Redis. Default: none.")
    private ExporterSpec exporter;

    @JsonPropertyDescription(
            "How Prometheus discovers the exporters of this RedisCluster. Default: annotations on the exporter pods.")
    private MonitoringSpec monitoring;

    @JsonPropertyDescription(
            "Customizes the pods with labels, annotations, a platform-assigned user, volumes, containers and other "
                    + "pod fields. Default: none.")
    private PodTemplate podTemplate;

    @JsonPropertyDescription("Labels and annotations for all objects of this RedisCluster, including its pods and"
            + " PersistentVolumeClaims. Changing them does not restart Redis. Default: none.")
    private CommonMetadata commonMetadata;

    // No default in the schema: the API server would also fill it in for existing objects, which would restart them.
    @JsonPropertyDescription("The service mesh that the pods join. Changing it restarts the pods. Default: Excluded"
            + " for a new RedisCluster. Without the condition InServiceMesh, the pods follow the settings of their"
            + " namespace.")
    private ServiceMesh serviceMesh;

    @JsonPropertyDescription(
            "Whether reconciliation is paused. While it is paused, the operator changes nothing and only updates the "
                    + "status. Default: false.")
    @Default("false")
    private Boolean paused;
}
