package io.redtier.crds.policy;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import io.redtier.crds.Durations;
import lombok.Data;

/** Bounds the concurrent loads of a cache in each instance. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@Data
public class LoadLimit {
    @JsonPropertyDescription(
            "Maximum number of loads that each instance runs at a time, for all keys of the cache together. Choose a number"
                    + " below the size of the instance's database connection pool.")
    @Required
    @Min(1)
    @Max(100000)
    private Integer maxConcurrent;

    @JsonPropertyDescription(
            "Maximum number of further loads that wait in each instance. Callers that share a load take one place. Further"
                    + " callers are rejected immediately. Default: 1000.")
    @Min(0)
    @Max(100000)
    @Default("1000")
    private Integer maxQueued;

    @JsonPropertyDescription(
            "Maximum time that a load waits. Its callers then get a stale value if the policy allows one, or an error, which is"
                    + " status 503 in HTTP. Default: 5s.")
    @Pattern(Durations.PATTERN)
    @Size(max = Durations.MAX_LENGTH)
    @ValidationRule(value = Durations.AT_LEAST_100MS, message = Durations.AT_LEAST_100MS_MESSAGE)
    @Default("5s")
    private String queueTimeout;
}
