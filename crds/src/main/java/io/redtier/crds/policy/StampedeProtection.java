package io.redtier.crds.policy;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import io.redtier.crds.Durations;
import lombok.Data;

/** What keeps many callers from loading one missing value at once. Every property is explained, with unit and default, by its description. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@ValidationRule(
        value = "!has(self.lease) || !has(self.maxWait) || !self.lease.matches('" + Durations.PATTERN
                + "') || !self.maxWait.matches('" + Durations.PATTERN
                + "') || duration(self.maxWait) <= duration(self.lease)",
        message = "maxWait must be at most lease",
        messageExpression =
                "'maxWait ' + self.maxWait + ' is longer than lease ' + self.lease + '; the lock is never held that long,"
                        + " so set maxWait to at most ' + self.lease",
        fieldPath = ".maxWait")
@ValidationRule(
        value = "!has(self.beta) || self.mode == 'Probabilistic'",
        message = "beta applies only to mode Probabilistic; remove beta, or set mode: Probabilistic",
        fieldPath = ".beta")
@Data
public class StampedeProtection {

    @JsonPropertyDescription(
            "Lock: one caller loads the value while the others wait and then read again. Probabilistic: values are "
                    + "reloaded at a random time before they expire, earlier if loads are slow; on a miss, every caller loads "
                    + "the value. None: on a miss, every caller loads the value. Default: Lock.")
    @Default("Lock")
    private StampedeProtectionMode mode;

    @JsonPropertyDescription("Time after which the lock of a failed loader expires. Default: 10s.")
    @Pattern(Durations.PATTERN)
    @Size(max = Durations.MAX_LENGTH)
    @ValidationRule(value = Durations.AT_LEAST_100MS, message = Durations.AT_LEAST_100MS_MESSAGE)
    @Default("10s")
    private String lease;

    @JsonPropertyDescription(
            "Maximum time that a caller waits for the holder of the lock. The callers of each instance then share a load"
                    + " that is not stored. Must be at most lease. Default: 2s.")
    @Pattern(Durations.PATTERN)
    @Size(max = Durations.MAX_LENGTH)
    @ValidationRule(value = Durations.VALID, message = Durations.VALID_MESSAGE)
    @Default("2s")
    private String maxWait;

    @JsonPropertyDescription(
            "How early values are reloaded before they expire: with 1, about one load duration earlier; with 2, twice"
                    + " that. Greater than 0 and at most 100. Applies only to Probabilistic. Default: 1.")
    @Max(100)
    @ValidationRule(value = "self > 0.0", message = "use a number above 0, such as 1 or 0.5")
    private Double beta;
}
