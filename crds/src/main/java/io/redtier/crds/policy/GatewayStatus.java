package io.redtier.crds.policy;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.util.List;
import lombok.Data;

/** Where a gateway reaches the rate limit service, and which routes the policy limits there. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@Data
public class GatewayStatus {

    @JsonPropertyDescription("Host name of the rate limit service, for example redtier-ratelimit.shop.svc.")
    private String host;

    @JsonPropertyDescription("DNS domain of the Kubernetes cluster, which completes host.")
    private String clusterDomain;

    @JsonPropertyDescription("Port of the HTTP check, for Traefik, nginx, Caddy and Envoy's ext_authz.")
    private Integer httpPort;

    @JsonPropertyDescription("Port of the gRPC service envoy.service.ratelimit.v3.")
    private Integer grpcPort;

    @JsonPropertyDescription("The targeted routes for which the policy is in effect.")
    private List<RouteStatus> routes;

    @JsonPropertyDescription(
            "Checks of about the last ten minutes for a host that no targeted route of the namespace has. Such requests are not limited. Absent until a pod of the service has reported.")
    private Long unknownHostChecks;
}
