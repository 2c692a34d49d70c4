package io.redtier.crds.rediscluster;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.crd.generator.annotation.SchemaFrom;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import java.util.List;
import lombok.Data;
import lombok.EqualsAndHashCode;
import lombok.ToString;

/** Clients outside Kubernetes. Every property is explained, with unit and default, by its description. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@ValidationRule(
        value = "!has(self.sourceRanges) || self.type == 'LoadBalancer'",
        message = "sourceRanges applies only to type LoadBalancer; remove sourceRanges, and restrict clients with a "
                + "firewall if needed",
        fieldPath = ".sourceRanges")
@ValidationRule(
        value = "!has(self.loadBalancerClass) || self.type == 'LoadBalancer'",
        message = "loadBalancerClass applies only to type LoadBalancer; remove it",
        fieldPath = ".loadBalancerClass")
@ValidationRule(
        value = "!has(self.externalTrafficPolicy) || self.externalTrafficPolicy != 'Local' || self.type != 'NodePort'"
                + " || has(self.host)",
        message = "with Local, only Kubernetes nodes that run a gateway pod accept connections; set host to an address"
                + " that leads to these nodes",
        fieldPath = ".externalTrafficPolicy")
@Data
@EqualsAndHashCode(callSuper = true)
@ToString(callSuper = true)
public class ExternalAccessSpec extends ServiceSettings {

    @JsonPropertyDescription(
            "LoadBalancer: clients connect to the address of a cloud load balancer. NodePort: clients connect to "
                    + "ports on the Kubernetes nodes. No default.")
    @Required
    private ExternalAccessType type;

    @JsonPropertyDescription(
            "Host name or IP address that external clients connect to, such as redis.example.com. Default: the "
                    + "address of the load balancer, or with NodePort the address of a Kubernetes node.")
    @Size(min = 1, max = 253)
    @ValidationRule(
            value = "self.matches('^([0-9a-z]([0-9a-z-]*[0-9a-z])?[.])*[a-z]([0-9a-z-]*[0-9a-z])?$') ||"
                    + " self.matches('^((25[0-5]|2[0-4][0-9]|1?[0-9]?[0-9])[.]){3}(25[0-5]|2[0-4][0-9]|1?[0-9]?[0-9])$') ||"
                    + " self.matches('^([0-9a-f]{1,4}:){7}[0-9a-f]{1,4}$') ||"
                    + " (self.matches('^([0-9a-f]{1,4}(:[0-9a-f]{1,4}){0,5})?::([0-9a-f]{1,4}(:[0-9a-f]{1,4}){0,5})?$') &&"
                    + " !self.matches('^([^:]*:){8}'))",
            message = "use only a host name or IP address, without a port or redis://, such as redis.example.com")
    private String host;

    @JsonPropertyDescription("The load balancer controller that implements the Service, such as service.k8s.aws/nlb."
            + " To change it, also delete the Service. Default: the default controller of the Kubernetes cluster.")
    @Size(min = 1, max = 317)
    private String loadBalancerClass;

    @JsonPropertyDescription("Cluster: a Kubernetes node forwards connections to any pod of the external access proxy."
            + " Local: only to the proxy's pods on that node. Default: Cluster.")
    private ExternalTrafficPolicy externalTrafficPolicy;

    @JsonPropertyDescription("Fixed node ports, which must be in the node port range of the Kubernetes cluster."
            + " Default: Kubernetes chooses each port.")
    private NodePortsSpec nodePorts;

    @JsonPropertyDescription(
            "Client networks that the load balancer allows, in CIDR notation, such as 203.0.113.0/24. Default: all networks.")
    @Size(min = 1, max = 64)
    @ValidationRule(
            value = "self.all(r, r.matches('^[0-9a-fA-F.:]+/[0-9]{1,3}$'))",
            message = "use CIDR notation for each network, such as 203.0.113.0/24")
    private List<@Size(max = 64) String> sourceRanges;

    @JsonPropertyDescription("Number of pods of the external access proxy, which forwards external connections to"
            + " Redis. Default: 2.")
    @Min(1)
    @Max(32)
    @Default("2")
    private Integer replicas;

    @JsonPropertyDescription("CPU and memory requests and limits of each pod of the external access proxy. Default:"
            + " the same as for a sidecar.")
    @SchemaFrom(type = ResourcesSchema.class)
    private ResourceRequirements resources;
}
