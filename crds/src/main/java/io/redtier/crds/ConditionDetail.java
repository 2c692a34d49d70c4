package io.redtier.crds;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import lombok.AllArgsConstructor;
import lombok.Data;
import lombok.NoArgsConstructor;

/** A copy of the long message of a condition. Every property is explained by its description. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@Data
@NoArgsConstructor
@AllArgsConstructor
public class ConditionDetail {

    @JsonPropertyDescription("Type of the condition.")
    @Required
    private String type;

    @JsonPropertyDescription("The full message of the condition, including commands for diagnosis and repair.")
    private String message;
}
