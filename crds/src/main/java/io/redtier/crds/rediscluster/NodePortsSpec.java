package io.redtier.crds.rediscluster;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import lombok.Data;

/** Fixed node ports of the Service for clients outside Kubernetes. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@Data
public class NodePortsSpec {

    @JsonPropertyDescription("Node port of the primary, or in Cluster mode of any Redis node.")
    @Min(1)
    @Max(65535)
    private Integer redis;

    @JsonPropertyDescription("Node port for reading from replicas. Not in Cluster mode.")
    @Min(1)
    @Max(65535)
    private Integer read;

    @JsonPropertyDescription("Node port of any sentinel. Only in Sentinel mode.")
    @Min(1)
    @Max(65535)
    private Integer sentinel;

    @JsonPropertyDescription("Node port of Redis pod 0. Pod N gets this port plus N. Not in Standalone mode.")
    @Min(1)
    @Max(65535)
    private Integer firstRedisPod;

    @JsonPropertyDescription("Node port of sentinel pod 0. Pod N gets this port plus N. Only in Sentinel mode.")
    @Min(1)
    @Max(65535)
    private Integer firstSentinelPod;
}
