package io.redtier.crds.policy;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.crd.generator.annotation.SchemaFrom;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.redtier.crds.rediscluster.ResourcesSchema;
import io.redtier.crds.rediscluster.ServiceMesh;
import java.util.List;
import lombok.Data;

/** The gateway in front of a policy's routes, and the rate limit service that the gateway calls. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@ValidationRule(
        value = "has(self.pods) || has(self.networks)",
        message = "no gateway could call the rate limit service; set pods, for example [{namespace: traefik}], or set "
                + "networks for a gateway on the host network",
        fieldPath = ".pods",
        reason = "FieldValueRequired")
@Data
public class GatewaySpec {

    private static final String CIDRS = "self.all(r, r.matches('^[0-9a-fA-F.:]+/[0-9]{1,3}$'))";
    private static final String CIDRS_MESSAGE = "use CIDR notation for each network, such as 10.0.0.0/24";

    @JsonPropertyDescription(
            "The gateway's pods. The NetworkPolicy of the rate limit service allows checks only from the pods and "
                    + "networks that the policies of this namespace name.")
    @Size(min = 1, max = 8)
    private List<GatewayPods> pods;

    @JsonPropertyDescription(
            "Networks in CIDR notation from which a gateway may call the rate limit service. Use this field for a "
                    + "gateway on the host network, which a NetworkPolicy cannot select by labels. Default: none.")
    @Size(min = 1, max = 32)
    @ValidationRule(value = CIDRS, message = CIDRS_MESSAGE)
    private List<@Size(max = 64) String> networks;

    @JsonPropertyDescription(
            "Networks in CIDR notation of the load balancers and proxies in front of the gateway. The client is the "
                    + "last address in X-Forwarded-For that is outside these networks. Default: none, so the client is the "
                    + "address that connected to the gateway.")
    @Size(min = 1, max = 64)
    @ValidationRule(value = CIDRS, message = CIDRS_MESSAGE)
    private List<@Size(max = 64) String> trustedProxies;

    @JsonPropertyDescription(
            "Number of pods of the rate limit service. The policies of a namespace share one service, and the highest "
                    + "number applies. Default: 2.")
    @Min(1)
    @Max(64)
    private Integer replicas;

    @JsonPropertyDescription(
            "CPU and memory requests and limits of each pod of the rate limit service. If several policies of a "
                    + "namespace set this field, the oldest policy decides. Default: the same as for a sidecar.")
    @SchemaFrom(type = ResourcesSchema.class)
    private ResourceRequirements resources;

    @JsonPropertyDescription(
            "The service mesh that the pods of the rate limit service join: Excluded, Istio, IstioAmbient or Linkerd. "
                    + "If several policies of a namespace set this field, the oldest policy decides. Default: Excluded.")
    private ServiceMesh serviceMesh;
}
