package io.redtier.crds.externalredis;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import io.redtier.crds.rediscluster.NodeRole;
import lombok.AllArgsConstructor;
import lombok.Data;
import lombok.NoArgsConstructor;

/** A Redis node. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@Data
@NoArgsConstructor
@AllArgsConstructor
public class ExternalNodeStatus {

    @JsonPropertyDescription("Host and port, as the servers report them.")
    @Required
    private String address;

    @JsonPropertyDescription("Primary, Replica, or Unknown while the Redis node does not respond.")
    private NodeRole role;
}
