package io.redtier.crds.rediscluster;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import lombok.Data;

/** One thing that the operator is about to do. Every property is explained by its description. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@Data
public class PlannedStep {

    @JsonPropertyDescription("The planned action.")
    @Required
    private String step;

    @JsonPropertyDescription("Why the step is needed.")
    private String reason;

    @JsonPropertyDescription("Whether the step is waiting for the maintenance window.")
    private Boolean deferred;
}
