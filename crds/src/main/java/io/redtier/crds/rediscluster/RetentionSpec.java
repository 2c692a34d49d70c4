package io.redtier.crds.rediscluster;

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

/**
 * Which backups of the schedule are deleted; the last one that was verified never is. Every property is explained, with unit and
 * default, by its description.
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
@Data
public class RetentionSpec {

    @JsonPropertyDescription("Number of verified backups to keep. Default: 5.")
    @Min(1)
    @Max(1000)
    @Default("5")
    private Integer count;

    @JsonPropertyDescription("Age at which backups are deleted, such as 720h for 30 days. Default: no age limit.")
    @Pattern(Durations.PATTERN)
    @Size(max = Durations.MAX_LENGTH)
    @ValidationRule(value = Durations.POSITIVE, message = Durations.POSITIVE_MESSAGE)
    private String maxAge;
}
