package io.redtier.crds.rediscluster;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import io.redtier.crds.Durations;
import lombok.Data;

/** When a RedisCluster may be disrupted. Every property is explained, with unit and default, by its description. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@Data
public class MaintenanceWindowSpec {

    @JsonPropertyDescription(
            "When the window opens, in cron syntax as in a CronJob: minute, hour, day of the month, month, day of the"
                    + " week. For example, 0 5 * * 0 is every Sunday at 05:00.")
    @Required
    @Size(min = 1, max = 128)
    @ValidationRule(
            value =
                    "self.matches('^ *([^[:space:]]+( +[^[:space:]]+){4}|@(yearly|annually|monthly|weekly|daily|midnight|hourly)) *$')",
            message =
                    "use five fields: minute, hour, day of the month, month, day of the week, such as 0 5 * * 0; or a macro "
                            + "such as @daily")
    private String start;

    @JsonPropertyDescription(
            "How long the window stays open. An operation that is in progress when the window closes stops at its "
                    + "next safe step. Default: 2h.")
    @Pattern(Durations.PATTERN)
    @Size(max = Durations.MAX_LENGTH)
    @ValidationRule(
            value = Durations.VALID + " && duration(self) >= duration('1m') && duration(self) <= duration('168h')",
            message = "use a duration from 1m to 7d, such as 2h")
    @Default("2h")
    private String duration;

    @JsonPropertyDescription("Time zone of start, such as Asia/Seoul. Default: UTC.")
    @Size(min = 1, max = 64)
    @Default("UTC")
    private String timeZone;

    @JsonPropertyDescription(
            "Whether Redis is automatically upgraded during the window to the minor version that the ConfigMap "
                    + "redtier-versions, in the operator's namespace, lists for spec.server and spec.version. It has no effect "
                    + "with spec.image. Default: false.")
    @Default("false")
    private Boolean autoMinorUpgrade;
}
