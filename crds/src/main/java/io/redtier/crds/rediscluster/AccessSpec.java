package io.redtier.crds.rediscluster;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Size;
import java.util.List;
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

    @JsonPropertyDescription("Key prefixes that the CachePolicies of other namespaces may claim. A policy that matches"
            + " no entry is rejected and loses its access, also if it was accepted before. An empty list allows only"
            + " RateLimitPolicies. Default: any prefix that no other policy uses.")
    @Size(max = 256)
    private List<AllowedKeyPrefix> allowedKeyPrefixes;
}
