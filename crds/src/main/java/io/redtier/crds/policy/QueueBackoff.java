package io.redtier.crds.policy;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import io.redtier.crds.Durations;
import lombok.Data;

/** Exponential back-off between attempts. Every property is explained, with unit and default, by its description. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@ValidationRule(
        value = "!has(self.initial) || !has(self.max) || !self.initial.matches('" + Durations.PATTERN
                + "') || !self.max.matches('" + Durations.PATTERN
                + "') || duration(self.initial) <= duration(self.max)",
        message = "initial must be at most max",
        messageExpression =
                "'initial ' + self.initial + ' is longer than max ' + self.max + '; set max to at least ' + self.initial",
        fieldPath = ".max")
@Data
public class QueueBackoff {

    @JsonPropertyDescription(
            "Delay after the first failure. The actual delay is random, between half of this value and the full "
                    + "value. Default: 2s.")
    @Pattern(Durations.PATTERN)
    @Size(max = Durations.MAX_LENGTH)
    @ValidationRule(value = Durations.POSITIVE, message = Durations.POSITIVE_MESSAGE)
    @Default("2s")
    private String initial;

    @JsonPropertyDescription("Factor by which the delay is multiplied after each further failure. Default: 2.")
    @Min(1)
    @Max(10)
    @Default("2")
    private Integer factor;

    @JsonPropertyDescription("Maximum delay. Must be at least initial. Default: 1m.")
    @Pattern(Durations.PATTERN)
    @Size(max = Durations.MAX_LENGTH)
    @ValidationRule(value = Durations.POSITIVE, message = Durations.POSITIVE_MESSAGE)
    @Default("1m")
    private String max;
}
