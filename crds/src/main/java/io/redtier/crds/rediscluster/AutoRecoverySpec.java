package io.redtier.crds.rediscluster;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import io.redtier.crds.Durations;
import lombok.Data;

/** Lets the operator restore writes without a person's approval, at the risk of losing data. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@Data
public class AutoRecoverySpec {

    public static final String DEFAULT_AFTER = "1m";

    @JsonPropertyDescription("Whether automatic recovery is enabled. Default: true.")
    @Default("true")
    private Boolean enabled;

    @JsonPropertyDescription(
            "How long writes must have been impossible before the operator acts. From 10s to 24h. Default: 1m.")
    @Pattern(Durations.PATTERN)
    @Size(max = Durations.MAX_LENGTH)
    @ValidationRule(
            value = Durations.VALID + " && duration(self) >= duration('10s') && duration(self) <= duration('24h')",
            message = "use a duration from 10s to 24h, such as 1m; with a shorter time, an ordinary pod restart can"
                    + " lose data")
    @Default(DEFAULT_AFTER)
    private String after;

    /** Returns whether {@code spec} enables automatic recovery. */
    public static boolean isEnabledIn(RedisClusterSpec spec) {
        AutoRecoverySpec recovery = spec.getAutoRecovery();
        return recovery != null && !Boolean.FALSE.equals(recovery.getEnabled());
    }
}
