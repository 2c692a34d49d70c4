package io.redtier.crds.policy;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import lombok.Data;

/** The rate of one plan. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@Data
public class PlanRate {

    @JsonPropertyDescription("Name of the plan, as the claim or header has it, for example pro.")
    @Required
    @Size(min = 1, max = 128)
    private String name;

    @JsonPropertyDescription("Replaces rate.limit. With 0, all requests of the plan are rejected.")
    @Required
    @Min(0)
    @Max(1000000000)
    private Integer limit;

    @JsonPropertyDescription("Replaces rate.burst. Applies only to TokenBucket. Default: the value of limit.")
    @Min(1)
    @Max(1000000000)
    private Integer burst;

    @JsonPropertyDescription("Replaces rate.queueSize, which must be set too. Default: rate.queueSize.")
    @Min(1)
    @Max(1000000)
    private Integer queueSize;
}
