package io.redtier.crds.rediscluster;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import lombok.Data;

/** The settings of the Services for clients inside Kubernetes. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@Data
public class ServicesSpec {

    @JsonPropertyDescription("The Service <name>, which routes to the primary, or in Cluster mode to all Redis nodes.")
    private ServiceSettings primary;

    @JsonPropertyDescription("The Service <name>-read, which routes to the replicas. Not in Cluster mode.")
    private ServiceSettings read;

    @JsonPropertyDescription("The Service <name>-sentinel. Only in Sentinel mode.")
    private ServiceSettings sentinel;

    @JsonPropertyDescription("The headless Services <name>-nodes and <name>-sentinel-nodes.")
    private ServiceMetadata headless;
}
