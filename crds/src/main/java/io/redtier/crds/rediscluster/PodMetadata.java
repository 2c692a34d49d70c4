package io.redtier.crds.rediscluster;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import java.util.Map;
import lombok.Data;

/** Labels and annotations of the pods. Every property is explained by its description. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@Data
public class PodMetadata {

    private static final String OWN =
            "k.startsWith('redtier.io/') || k in ['app.kubernetes.io/name', 'app.kubernetes.io/instance', 'app.kubernetes.io/component', 'app.kubernetes.io/managed-by', 'topology.kubernetes.io/zone', 'controller-revision-hash', 'statefulset.kubernetes.io/pod-name', 'apps.kubernetes.io/pod-index']";
    private static final String UNSAFE =
            "k.startsWith('redtier.io/') || k.startsWith('container.apparmor.security.beta.kubernetes.io/') || k.startsWith('container.seccomp.security.alpha.kubernetes.io/') || k == 'seccomp.security.alpha.kubernetes.io/pod'";

    @JsonPropertyDescription("Additional labels for the pods, for example team: shop. Default: none.")
    @Size(max = 32)
    @ValidationRule(
            value = "!self.exists(k, " + OWN + ")",
            message = "one of these labels is reserved for Redtier's pod selectors; remove it, or use a custom name",
            messageExpression = "'the label ' + self.filter(k, " + OWN
                    + ")[0] + ' is reserved for the pod selectors of Redtier; remove it, or use a custom name, for example "
                    + "example.com/team'")
    @ValidationRule(
            value = "self.all(k, self[k].matches('^([A-Za-z0-9]([-A-Za-z0-9_.]*[A-Za-z0-9])?)?$'))",
            message =
                    "label values can contain only letters, digits, '-', '_' and '.', and must start and end with a letter or"
                            + " digit; use an annotation for other values")
    private Map<String, @Size(max = 63) String> labels;

    @JsonPropertyDescription("Additional annotations for the pods. Default: none.")
    @Size(max = 32)
    @ValidationRule(
            value = "!self.exists(k, " + UNSAFE + ")",
            message = "one of these annotations is reserved for Redtier or would weaken pod security; remove it",
            messageExpression = "self.filter(k, " + UNSAFE
                    + ")[0] + ' is reserved for Redtier or would weaken pod security; remove it'")
    private Map<String, @Size(max = 4096) String> annotations;
}
