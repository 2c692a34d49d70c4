package io.redtier.crds.rediscluster;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.crdv2.generator.v1.SchemaCustomizer;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.model.annotation.LabelSelector;
import io.fabric8.kubernetes.model.annotation.StatusReplicas;
import io.redtier.crds.MapLists;
import io.redtier.crds.UnusedDetails;
import io.redtier.crds.usage.ClusterUsageStatus;
import java.util.List;
import lombok.Data;

/** What a RedisCluster is, as last observed. Every property is explained, with unit and default, by its description. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@SchemaCustomizer(value = MapLists.class, input = "conditions[type] nodes[pod] pendingApprovals[id]")
@SchemaCustomizer(UnusedDetails.class)
@Data
public class RedisClusterStatus {

    @JsonPropertyDescription("The metadata.generation that this status describes.")
    private Long observedGeneration;

    @JsonPropertyDescription(
            "One-word summary of the state, or Unknown while the status is stale. The conditions give the details.")
    private Phase phase;

    @JsonPropertyDescription("Name of the primary pod. Empty while there is no primary, and in Cluster mode.")
    private String currentPrimary;

    @JsonPropertyDescription(
            "Name of the pod that was most recently the primary. It is kept while there is no primary, so that the "
                    + "operator prefers that pod's data.")
    private String lastPrimary;

    @JsonPropertyDescription(
            "IP address that lastPrimary had as the primary. If the sentinels report a different address, another "
                    + "Redis node has been the primary since then.")
    private String lastPrimaryIp;

    @JsonPropertyDescription(
            "The latest primary and its configuration epoch, in Sentinel mode. The operator does not follow sentinels "
                    + "that have an earlier epoch.")
    private PrimaryEpochStatus primaryEpoch;

    @JsonPropertyDescription(
            "The topology changes that the operator plans to make, in order. Empty if none are planned.")
    private List<PlannedStep> plan;

    @JsonPropertyDescription(
            "The steps that wait for an approval, because they may lose data. Several entries can be alternatives. "
                    + "Approve one with kubectl redtier approve, or with the annotation redtier.io/approve.")
    private List<PendingApproval> pendingApprovals;

    @JsonPropertyDescription("The ID of the approval that the operator accepted last.")
    private String acceptedApproval;

    @JsonPropertyDescription(
            "The last approval that restores writes while spec.autoRecovery is enabled, by the operator or by an administrator.")
    private RecoveryStatus lastRecovery;

    @JsonPropertyDescription("The Redis nodes, as last observed.")
    private List<NodeStatus> nodes;

    @JsonPropertyDescription(
            "Number of pods with the role replica, not counting the primary. In Cluster mode, the number for shard 0.")
    @StatusReplicas
    private Integer replicas;

    @JsonPropertyDescription(
            "Number of replicas that are ready and in sync with the primary. In Cluster mode, the lowest number of any shard.")
    private Integer readyReplicas;

    @JsonPropertyDescription("Number of primaries that are ready and own slots. Only in Cluster mode.")
    private Integer primaries;

    @JsonPropertyDescription("Number of the 16384 hash slots that are owned by a live primary. Only in Cluster mode.")
    private Integer slotsAssigned;

    @JsonPropertyDescription("Label selector of the pods counted by replicas, for autoscalers.")
    @LabelSelector
    private String selector;

    @JsonPropertyDescription("The product that the primary runs, or last ran: Redis or Valkey.")
    private Server server;

    @JsonPropertyDescription("Version of Redis or Valkey that the primary runs, or last ran.")
    private String version;

    @JsonPropertyDescription(
            "The persistence that is in effect. After an edit that adds persistence, it stays None until"
                    + " every Redis pod has a complete file on its volume.")
    private PersistenceMode persistence;

    @JsonPropertyDescription("Addresses for clients.")
    private EndpointsStatus endpoints;

    @JsonPropertyDescription("The TLS state. Absent if TLS is not used.")
    private TlsStatus tls;

    @JsonPropertyDescription("The Secret with the connection details for clients.")
    private BindingStatus binding;

    @JsonPropertyDescription("Sizing recommendation based on the load of the last week.")
    private SizingStatus sizing;

    @JsonPropertyDescription(
            "Who uses the memory, estimated by sampling. Present while policies use this Redis and it has keys or budgets.")
    private ClusterUsageStatus usage;

    @JsonPropertyDescription("State of the automatic upgrade enabled by spec.maintenanceWindow.autoMinorUpgrade.")
    private UpdateStatus update;

    @JsonPropertyDescription("Present while a failure has halted the rolling updates that the operator causes.")
    private RolloutHaltStatus rolloutHalt;

    @JsonPropertyDescription("The decisions of the autoscaler configured in spec.autoscaling.")
    private AutoscalingStatus autoscaling;

    @JsonPropertyDescription("The most recent verified backup.")
    private LastBackupStatus lastBackup;

    @JsonPropertyDescription("The backup schedule that is in effect; absent while it is suspended or invalid.")
    private BackupScheduleStatus backupSchedule;

    @JsonPropertyDescription("The backup that this RedisCluster was restored from. Only with spec.restoreFrom.")
    private RestoredStatus restored;

    @JsonPropertyDescription("The progress of copying and following spec.source. It is kept after the promotion.")
    private SourceStatus source;

    @JsonPropertyDescription(
            "Secret entries of spec.auth, as name/key, that keep working without the label redtier.io/use=allowed.")
    private List<String> unlabelledPasswords;

    @JsonPropertyDescription(
            "The leader election Lease of the operator that wrote this status, as namespace/name, or none without "
                    + "leader election. The status is outdated while no operator renews that Lease.")
    private String operatorLease;

    @JsonPropertyDescription(
            "The value of the annotation redtier.io/failover that was last fulfilled. It does not take effect again.")
    private String lastFailoverRequest;

    @JsonPropertyDescription(
            "Conditions: Ready (a client that uses the binding Secret can write now), Progressing, Degraded, "
                    + "TopologyHealthy, ConfigurationApplied and NetworkIsolated. Also present when they apply: PodsSpread "
                    + "(with replicas or sentinels: whether any one Kubernetes node can fail without a loss of data or of "
                    + "automatic failover), CertificatesValid (with TLS), BackupHealthy (with a backup schedule), "
                    + "Restored (with spec.restoreFrom), MaintenancePending"
                    + " (with spec.maintenanceWindow), AutoscalingActive (with spec.autoscaling) and VersionUpdated (with "
                    + "spec.maintenanceWindow.autoMinorUpgrade). "
                    + "The API reference lists all conditions and their reasons.")
    private List<Condition> conditions;
}
