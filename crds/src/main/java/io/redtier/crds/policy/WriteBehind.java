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

/** How changes are written to the origin later. Every property is explained, with unit and default, by its description. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@Data
public class WriteBehind {

    @JsonPropertyDescription(
            "Maximum time that a change waits before it is flushed, as long as the source keeps up. Default: 5s.")
    @Pattern(Durations.PATTERN)
    @Size(max = Durations.MAX_LENGTH)
    @ValidationRule(value = Durations.POSITIVE, message = Durations.POSITIVE_MESSAGE)
    @Default("5s")
    private String flushInterval;

    @JsonPropertyDescription(
            "Number of changes written per batch. A partition is flushed before flushInterval when this many of its "
                    + "changes are pending. Default: 100.")
    @Min(1)
    @Max(10_000)
    @Default("100")
    private Integer batchSize;

    @JsonPropertyDescription(
            "Number of pending changes at which further changes are rejected. Dead letters beyond 10000 count as"
                    + " pending. Keys are divided into eight partitions, and each partition can hold an eighth of both"
                    + " numbers. Default: 100000.")
    @Min(1)
    @Max(10_000_000)
    @Default("100000")
    private Integer maxPending;

    @JsonPropertyDescription(
            "Number of attempts after which a change becomes a dead letter and is kept with its error. Only attempts "
                    + "that fail while other changes succeed are counted. Default: 5.")
    @Min(1)
    @Max(100)
    @Default("5")
    private Integer maxAttempts;
}
