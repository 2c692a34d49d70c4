package io.redtier.crds.rediscluster;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import lombok.Data;

/** How pods of one cluster are kept apart in one kind of place. Every property is explained, with unit and default, by its description. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@Data
public class SpreadSpec {

    @JsonPropertyDescription(
            "None: the pods are not spread. Preferred: the scheduler spreads the pods where possible. Required: a pod"
                    + " stays Pending if it cannot be spread. Default: Preferred.")
    @Default("Preferred")
    private Spread spread;
}
