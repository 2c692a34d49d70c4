package io.redtier.crds.rediscluster;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import lombok.Data;

/** The memory that the policies of one namespace may use. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@Data
public class NamespaceBudget {

    @JsonPropertyDescription("Name of the namespace.")
    @Required
    @Size(max = 63)
    @Pattern("^[a-z0-9]([-a-z0-9]*[a-z0-9])?$")
    private String namespace;

    @JsonPropertyDescription(
            "Memory that the keys of all policies of the namespace can use, summed over all shards, such as 256Mi or 1.5Gi. The units are Mi, Gi, Ti, M, G and T.")
    @Required
    @Size(max = 12)
    @Pattern("^([1-9][0-9]{0,5}([.][0-9]{1,3})?|0[.][1-9][0-9]{0,2})(Mi?|Gi?|Ti?)$")
    private String maxMemory;
}
