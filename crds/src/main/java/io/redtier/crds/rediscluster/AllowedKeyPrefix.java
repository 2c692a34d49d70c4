package io.redtier.crds.rediscluster;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import java.util.List;
import lombok.Data;

/** A key prefix that the policies of other namespaces may claim. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@Data
public class AllowedKeyPrefix {

    /** Stands for the namespace of the policy. */
    public static final String NAMESPACE = "{namespace}";

    @JsonPropertyDescription("The required start of a policy's keyPrefix, ending with a colon, such as \"orders:\"."
            + " In \"{namespace}:\", the placeholder stands for the namespace of the policy.")
    @Required
    @Size(max = 128)
    @ValidationRule(
            value = "self.matches('^([A-Za-z0-9._:/-]*[{]namespace[}]:([A-Za-z0-9._:/-]*:)?|[A-Za-z0-9._:/-]+:)$')",
            message = "prefix must end with ':' and contain only letters, digits, . _ - / : and at most one"
                    + " \"{namespace}:\"; use for example \"orders:\" or \"{namespace}:\"")
    private String prefix;

    @JsonPropertyDescription("Names of the namespaces that may claim the prefix. Default: all allowed namespaces.")
    @Size(min = 1, max = 256)
    private List<String> namespaces;
}
