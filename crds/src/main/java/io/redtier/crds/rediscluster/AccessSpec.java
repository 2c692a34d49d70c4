package io.redtier.crds.rediscluster;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import lombok.Data;

/** Who may use the cluster. Every property is explained, with unit and default, by its description. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@Data
public class AccessSpec {

    @JsonPropertyDescription(
            "Namespaces whose CachePolicies and RateLimitPolicies can reference this resource. Default: only the "
                    + "namespace of this resource.")
    @Default("{}")
    private AllowedNamespaces allowedNamespaces;
}
