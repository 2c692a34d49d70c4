package io.redtier.crds.policy;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import io.redtier.crds.Durations;
import lombok.Data;

/** How many, in what time. Every property is explained, with unit and default, by its description. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@ValidationRule(
        value = "self.limit > 0 || (!has(self.burst) && !has(self.queueSize))",
        message = "limit 0 rejects all requests; remove burst and queueSize, or set limit: 1 or more",
        fieldPath = ".limit")
@Data
public class Rate {

    @JsonPropertyDescription(
            "Number of requests (the sum of their costs) allowed per window, per calendar period, or in flight. With 0, all requests that match when are"
                    + " always rejected.")
    @Required
    @Min(0)
    @Max(1000000000)
    private Integer limit;

    @JsonPropertyDescription(
            "The time window of limit. In each window, TokenBucket refills limit tokens and LeakyBucket drains limit "
                    + "requests. Required, except for CalendarWindow and Concurrency, which have no window.")
    @Pattern(Durations.PATTERN)
    @Size(max = Durations.MAX_LENGTH)
    @ValidationRule(value = Durations.AT_LEAST_100MS, message = Durations.AT_LEAST_100MS_MESSAGE)
    private String window;

    @JsonPropertyDescription(
            "Size of the bucket, that is, the number of requests allowed in a burst. Applies only to TokenBucket. "
                    + "Default: the value of limit.")
    @Min(1)
    @Max(1000000000)
    private Integer burst;

    @JsonPropertyDescription(
            "Number of requests that can wait in the queue. One request leaves the queue every window/limit. Applies "
                    + "only to LeakyBucket. Default: no queue; the bucket holds limit requests, which pass immediately.")
    @Min(1)
    @Max(1000000)
    private Integer queueSize;
}
