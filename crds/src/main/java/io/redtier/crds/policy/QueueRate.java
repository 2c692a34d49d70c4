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

/** How many jobs of a queue may begin per period. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@Data
public class QueueRate {

    @JsonPropertyDescription("Number of jobs that may begin per window. To start no jobs, pause the queue.")
    @Required
    @Min(1)
    @Max(1_000_000)
    private Integer limit;

    @JsonPropertyDescription("The period over which the starts are spread. At least 1s. Default: 1s.")
    @Pattern(Durations.PATTERN)
    @Size(max = Durations.MAX_LENGTH)
    @ValidationRule(
            value = Durations.VALID + " && duration(self) >= duration('1s')",
            message = "use a duration of at least 1s, such as 1s or 1m")
    @Default("1s")
    private String window;
}
