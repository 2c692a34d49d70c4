package io.redtier.crds.policy;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import java.util.List;
import lombok.Data;

/** A plan or a rate for named subjects. The operator validates overrides, because CEL rules would exceed their cost budget. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@Data
public class LimitOverride {

    @JsonPropertyDescription(
            "The subjects, that is, values of the key as status.limits[].topKeys shows them, but without masks. Separate the parts of a key with a vertical bar. Write a secret key part as its hash, which kubectl redtier explain request shows.")
    @Required
    @Size(min = 1, max = 10000)
    private List<String> subjects;

    @JsonPropertyDescription("Name of a plan in plans.rates. Set either plan or limit.")
    @Size(min = 1, max = 128)
    private String plan;

    @JsonPropertyDescription("Replaces rate.limit. With 0, all requests of the subjects are rejected.")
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
