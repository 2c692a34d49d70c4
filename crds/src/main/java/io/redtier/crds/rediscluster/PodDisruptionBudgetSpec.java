package io.redtier.crds.rediscluster;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import lombok.Data;

/** Protection against voluntary disruption. Every property is explained, with unit and default, by its description. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@Data
public class PodDisruptionBudgetSpec {

    @JsonPropertyDescription(
            "Managed: the operator manages one PodDisruptionBudget for the Redis pods and one for the sentinels. "
                    + "While a Redis pod cannot return, temporary budgets let node drains continue. "
                    + "None: no PodDisruptionBudget is created. Default: Managed.")
    @Default("Managed")
    private DisruptionBudgetMode mode;
}
