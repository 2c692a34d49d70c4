package io.redtier.crds.rediscluster;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import java.util.List;
import lombok.Data;
import lombok.EqualsAndHashCode;
import lombok.ToString;

/** The settings of a Service that has its own IP address. */
@JsonInclude(JsonInclude.Include.NON_NULL)
// Kubernetes completes a list of one family when it creates a dual-stack Service, and then rejects that list in every
// update.
@ValidationRule(
        value = "!has(self.ipFamilies) || (has(self.ipFamilyPolicy) && self.ipFamilyPolicy != 'SingleStack'"
                + " ? size(self.ipFamilies) == 2 && self.ipFamilies[0] != self.ipFamilies[1]"
                + " : size(self.ipFamilies) == 1)",
        message = "list both IP families with a dual-stack ipFamilyPolicy, and otherwise one; or remove ipFamilies",
        fieldPath = ".ipFamilies")
@Data
@EqualsAndHashCode(callSuper = true)
@ToString(callSuper = true)
public class ServiceSettings extends ServiceMetadata {

    @JsonPropertyDescription("Whether the Service has one IP address, or one of each IP family. Kubernetes keeps the"
            + " last value if this field is removed. Default: SingleStack.")
    private IpFamilyPolicy ipFamilyPolicy;

    @JsonPropertyDescription("The IP families of the Service, IPv4 or IPv6. To change the first family, also delete"
            + " the Service. Default: the primary family of the Kubernetes cluster.")
    @Size(min = 1, max = 2)
    private List<IpFamily> ipFamilies;

    @JsonPropertyDescription("The pods that the Service prefers. PreferSameZone requires Kubernetes 1.31, and"
            + " PreferSameNode requires 1.34. Default: no preference.")
    private TrafficDistribution trafficDistribution;
}
