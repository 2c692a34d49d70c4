package io.redtier.crds.rediscluster;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.crdv2.generator.v1.SchemaCustomizer;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.model.annotation.LabelSelector;
import io.fabric8.kubernetes.model.annotation.StatusReplicas;
import io.redtier.crds.ConditionDetail;
import io.redtier.crds.MapLists;
import java.util.List;
import lombok.Data;

/** What a RedisCluster is, as last observed. Every property is explained, with unit and default, by its description. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@SchemaCustomizer(value = MapLists.class, input = "conditions[type] details[type] nodes[pod]")
@Data
public class RedisClusterStatus {

    @JsonPropertyDescription("metadata.generation that this status describes.")
    private Long observedGeneration;

    @JsonPropertyDescription("One word for the state; the conditions hold the detail.")
    private Phase phase;

    @JsonPropertyDescription("Name of the pod that is the primary; empty while there is none, and in mode Cluster.")
    private String currentPrimary;

    @JsonPropertyDescription(
            "Name of the pod that was the primary last; stays while there is none, so that its data is preferred.")
    private String lastPrimary;

    @JsonPropertyDescription(
            "Address that lastPrimary had then: when sentinels name another one, somebody else has led since.")
    private String lastPrimaryIp;

    @JsonPropertyDescription("What the operator is about to do to the topology, in order; empty when there is nothing.")
    private List<PlannedStep> plan;

    @JsonPropertyDescription("The Redis nodes as last seen.")
    private List<NodeStatus> nodes;

    @JsonPropertyDescription(
            "Number of replicas that exist (pods in the role replica; the primary is not counted); in mode Cluster"
                    + " those of shard 0.")
    @StatusReplicas
    private Integer replicas;

    @JsonPropertyDescription(
            "Number of replicas that are ready and in sync with the primary; in mode Cluster that of the shard that"
                    + " has the fewest.")
    private Integer readyReplicas;

    @JsonPropertyDescription("Number of primaries that are ready and own slots; in mode Cluster only.")
    private Integer primaries;

    @JsonPropertyDescription("Number of slots that a living primary owns, of 16384; in mode Cluster only.")
    private Integer slotsAssigned;

    @JsonPropertyDescription("Label selector of the pods counted by replicas, for autoscalers.")
    @LabelSelector
    private String selector;

    @JsonPropertyDescription("Redis version that the primary runs.")
    private String version;

    @JsonPropertyDescription("Addresses for clients.")
    private EndpointsStatus endpoints;

    @JsonPropertyDescription("Encryption of connections; missing where there is none.")
    private TlsStatus tls;

    @JsonPropertyDescription("The Secret with everything that a client needs to connect.")
    private BindingStatus binding;

    @JsonPropertyDescription("What the load of the last week would have needed.")
    private SizingStatus sizing;

    @JsonPropertyDescription("What spec.maintenanceWindow.autoMinorUpgrade has led to.")
    private UpdateStatus update;

    @JsonPropertyDescription("What spec.autoscaling has led to.")
    private AutoscalingStatus autoscaling;

    @JsonPropertyDescription("The last backup that could be restored.")
    private LastBackupStatus lastBackup;

    @JsonPropertyDescription("The backup schedule that is in effect; absent while it is suspended or invalid.")
    private BackupScheduleStatus backupSchedule;

    @JsonPropertyDescription("The backup that this RedisCluster began with, where spec.restoreFrom names one.")
    private RestoredStatus restored;

    @JsonPropertyDescription(
            "Entries of Secrets, as name/key, that spec.auth names since before Secrets had to allow it; they go on without.")
    private List<String> unlabelledPasswords;

    @JsonPropertyDescription(
            "Conditions: Ready (a client that connects by the binding Secret can write now), Progressing, Degraded,"
                    + " TopologyHealthy, ConfigurationApplied, NetworkIsolated; PodsSpread where there are copies or"
                    + " sentinels: whether they are on more than one Kubernetes node; CertificatesValid with TLS;"
                    + " BackupHealthy where there is a schedule; Restored with spec.restoreFrom; MaintenancePending with"
                    + " spec.maintenanceWindow; AutoscalingActive with spec.autoscaling;"
                    + " VersionUpdated with spec.maintenanceWindow.autoMinorUpgrade.")
    private List<Condition> conditions;

    @JsonPropertyDescription(
            "The whole messages of those conditions that have a short one, with the commands that help. They stay as"
                    + " long as the condition says the same.")
    private List<ConditionDetail> details;
}
