package io.redtier.crds.externalredis;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.crdv2.generator.v1.SchemaCustomizer;
import io.fabric8.kubernetes.api.model.Condition;
import io.redtier.crds.MapLists;
import io.redtier.crds.UnusedDetails;
import io.redtier.crds.usage.ClusterUsageStatus;
import java.util.List;
import lombok.Data;

/** What the operator has found at an ExternalRedis; what it finds no more stays as it was last. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@SchemaCustomizer(value = MapLists.class, input = "conditions[type] nodes[address]")
@SchemaCustomizer(UnusedDetails.class)
@Data
public class ExternalRedisStatus {

    @JsonPropertyDescription("The metadata.generation that this status describes.")
    private Long observedGeneration;

    @JsonPropertyDescription("The server product and version, such as Redis 8.8.4 or Valkey 9.1.4.")
    private String server;

    @JsonPropertyDescription("The Redis nodes: the primaries and the replicas that they report.")
    private List<ExternalNodeStatus> nodes;

    @JsonPropertyDescription(
            "The eviction policy of the server (maxmemory-policy). Locks, queues and write-behind caches require noeviction. "
                    + "Absent if the server does not report it.")
    private String evictionPolicy;

    @JsonPropertyDescription(
            "Whether the server writes an append-only file (AOF). Queues and write-behind caches require AOF or spec.declared.durable. "
                    + "Absent if the server does not report it.")
    private Boolean appendOnly;

    @JsonPropertyDescription(
            "Whether the endpoint is a proxy that requires all keys of a script to be in one hash slot.")
    private Boolean sharded;

    @JsonPropertyDescription("Optional commands that the server does not have: ROLE, which reads from replicas need,"
            + " and WAIT, which minReplicasAcked needs. Also TIME and INFO, if scripts cannot use them.")
    private List<String> missingCommands;

    @JsonPropertyDescription(
            "How workloads authenticate. Own: each workload has a dedicated ACL user that can access only its keys. "
                    + "Shared: all workloads use the user-provided credentials. None: no password is used.")
    private WorkloadLogins workloadLogins;

    @JsonPropertyDescription("Time of the last rotation of the passwords of workloads, such as 2026-12-21T10:00:00Z."
            + " The previous passwords stay valid for one hour.")
    private String passwordRotatedAt;

    @JsonPropertyDescription("The value of the annotation redtier.io/rotate-passwords that caused the last rotation.")
    private String passwordRotationRequest;

    @JsonPropertyDescription(
            "Conditions: Ready (the server is reachable, runs in the configured mode and has a supported version), "
                    + "WorkloadsIsolated (no workload can access the keys of another workload), KeepsKeys (the server evicts"
                    + " no keys, so locks are safe) and ScriptsSupported (scripts can call TIME and INFO).")
    private List<Condition> conditions;

    @JsonPropertyDescription(
            "Who uses the memory, estimated by sampling. Present while policies use this Redis and it has keys.")
    private ClusterUsageStatus usage;
}
