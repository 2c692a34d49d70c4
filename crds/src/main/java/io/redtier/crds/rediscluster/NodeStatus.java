package io.redtier.crds.rediscluster;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import lombok.Data;

/** One Redis node as last seen. Every property is explained, with unit and default, by its description. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@Data
public class NodeStatus {

    @JsonPropertyDescription("Name of the pod.")
    @Required
    private String pod;

    @JsonPropertyDescription("IP address of the pod.")
    private String ip;

    @JsonPropertyDescription("Primary, Replica, or Unknown while the Redis node does not respond.")
    private NodeRole role;

    @JsonPropertyDescription("Whether the pod is ready.")
    private Boolean ready;

    @JsonPropertyDescription("Replication lag behind the primary in bytes; 0 for the primary.")
    private Long lagBytes;

    @JsonPropertyDescription(
            "Index of the Redis node's shard, starting at 0 and ordered by slots. Only in Cluster mode.")
    private Integer shard;

    @JsonPropertyDescription(
            "Hash slots that the Redis node owns, such as 0-5460,6000. Only for primaries in Cluster mode.")
    private String slots;

    @JsonPropertyDescription("Redis version that the node runs.")
    private String version;
}
