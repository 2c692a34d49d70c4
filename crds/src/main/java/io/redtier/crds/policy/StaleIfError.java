package io.redtier.crds.policy;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import io.redtier.crds.Durations;
import java.util.List;
import lombok.Data;

/** Serves the last good value of a cache while its origin fails. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@Data
public class StaleIfError {
    @JsonPropertyDescription("How long a value is fresh. A later read reloads it. Must be shorter than ttl.")
    @Required
    @Pattern(Durations.PATTERN)
    @Size(max = Durations.MAX_LENGTH)
    @ValidationRule(value = Durations.AT_LEAST_100MS, message = Durations.AT_LEAST_100MS_MESSAGE)
    private String freshFor;

    @JsonPropertyDescription("How long an instance does not reload a stale value after a failed load. Default: 5s.")
    @Pattern(Durations.PATTERN)
    @Size(max = Durations.MAX_LENGTH)
    @ValidationRule(value = Durations.AT_LEAST_100MS, message = Durations.AT_LEAST_100MS_MESSAGE)
    @Default("5s")
    private String retryAfter;

    @JsonPropertyDescription(
            "Fully qualified names of Java exceptions that are answers of the origin, such as a denied access. They reach"
                    + " the caller and remove the stored value. Subclasses and causes also match. Default: none.")
    @Size(max = 32)
    private List<String> answers;
}
