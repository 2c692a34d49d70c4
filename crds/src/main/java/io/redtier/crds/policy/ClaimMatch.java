package io.redtier.crds.policy;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import lombok.Data;

/** A condition on a claim of the verified token. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@Data
public class ClaimMatch {

    @JsonPropertyDescription(
            "Name of the claim, for example plan. Dots select a nested claim, as in realm_access.roles.")
    @Required
    @Size(min = 1, max = 128)
    private String name;

    @JsonPropertyDescription(
            "The exact value to match, for example free. An array matches if it contains the value. Default: any value.")
    @Size(min = 1, max = 256)
    private String value;
}
