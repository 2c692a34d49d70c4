package io.redtier.crds.rediscluster;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import lombok.Data;

/** Addresses for clients, each as host:port. Every property is explained, with unit and default, by its description. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@Data
public class EndpointsStatus {

    @JsonPropertyDescription("Address for writes, which follows the primary after a failover. Absent in Cluster mode.")
    private String primary;

    @JsonPropertyDescription(
            "Address for reads from replicas, or from the primary if there is no replica. Absent in Cluster mode.")
    private String read;

    @JsonPropertyDescription("Address of the sentinels. Only in Sentinel mode.")
    private String sentinel;

    @JsonPropertyDescription(
            "Seed address from which a Redis Cluster client discovers all Redis nodes. Only in Cluster mode.")
    private String cluster;

    @JsonPropertyDescription("Address for clients outside Kubernetes. Only with spec.externalAccess.")
    private String external;
}
