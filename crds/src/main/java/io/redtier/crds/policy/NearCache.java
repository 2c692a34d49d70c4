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

/** Values kept in the memory of each process. Every property is explained, with unit and default, by its description. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@Data
public class NearCache {

    @JsonPropertyDescription("Whether the near cache is enabled. nearCache: {} is enough to enable it. Default: true.")
    @Default("true")
    private Boolean enabled;

    @JsonPropertyDescription("Maximum number of values that each process keeps. Default: 10000.")
    @Min(1)
    @Max(10000000)
    @Default("10000")
    private Integer maxEntries;

    @JsonPropertyDescription(
            "Maximum time that a process serves a value without reading from Redis. Changes are sent to every process"
                    + " immediately; this TTL limits staleness if such a message is lost. Default: 30s.")
    @Pattern(Durations.PATTERN)
    @Size(max = Durations.MAX_LENGTH)
    @ValidationRule(value = Durations.POSITIVE, message = Durations.POSITIVE_MESSAGE)
    @Default("30s")
    private String ttl;
}
