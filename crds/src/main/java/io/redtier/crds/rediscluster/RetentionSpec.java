package io.redtier.crds.rediscluster;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import io.redtier.crds.Durations;
import lombok.Data;

/** Which scheduled backups are deleted. A backup is deleted when it exceeds either limit, except the last verified backup. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@Data
public class RetentionSpec {

    /** The largest {@code count}, which also applies if only {@code maxAge} is set. */
    public static final int MAX_COUNT = 1000;

    /** A stored {@code count} that means unset. It stays valid, because updates and restores of such objects must succeed. */
    public static final int UNSET_COUNT = 1_000_005;

    @JsonPropertyDescription("Maximum number of verified backups to keep, from 1 to 1000."
            + " Default: 1000 with maxAge, and 5 without it.")
    @Min(1)
    @Max(UNSET_COUNT)
    @ValidationRule(
            value = "self <= " + MAX_COUNT + " || self == " + UNSET_COUNT,
            message = "use a number from 1 to " + MAX_COUNT)
    private Integer count;

    @JsonPropertyDescription("Age at which backups are deleted, such as 30d."
            + " A count that is set can delete them earlier. Default: no age limit.")
    @Pattern(Durations.PATTERN)
    @Size(max = Durations.MAX_LENGTH)
    @ValidationRule(value = Durations.POSITIVE, message = Durations.POSITIVE_MESSAGE)
    private String maxAge;
}
