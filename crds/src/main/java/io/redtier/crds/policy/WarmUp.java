package io.redtier.crds.policy;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import lombok.Data;

/** Values loaded when processes start. Every property is explained, with unit and default, by its description. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@Data
public class WarmUp {

    @JsonPropertyDescription("Whether warm-up is enabled. warmUp: {} is enough to enable it. Default: true.")
    @Default("true")
    private Boolean enabled;

    @JsonPropertyDescription("Maximum number of values to preload. The application provides the keys. Default: 100.")
    @Min(1)
    @Max(100000)
    @Default("100")
    private Integer limit;
}
