package io.redtier.crds.rediscluster;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.crd.generator.annotation.SchemaFrom;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.redtier.crds.Durations;
import io.redtier.crds.storage.BackupDestination;
import lombok.Data;

/** When a RedisCluster is backed up, and to where. Every property is explained, with unit and default, by its description. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@Data
public class BackupSpec {

    @JsonPropertyDescription(
            "Where backups are stored. Manually created RedisBackups also use this destination unless they set their own.")
    @Required
    private BackupDestination destination;

    @JsonPropertyDescription(
            "When backups start, in cron syntax as in a CronJob: minute, hour, day of the month, month, day of the "
                    + "week. For example, 0 3 * * * is every day at 03:00. Default: 0 3 * * *.")
    @Size(min = 1, max = 128)
    @ValidationRule(
            value =
                    "self.matches('^ *([^[:space:]]+( +[^[:space:]]+){4}|@(yearly|annually|monthly|weekly|daily|midnight|hourly)) *$')",
            message =
                    "use five fields: minute, hour, day of the month, month, day of the week, such as 0 3 * * *; or a macro "
                            + "such as @daily")
    @Default("0 3 * * *")
    private String schedule;

    @JsonPropertyDescription("Time zone of the schedule, such as Asia/Seoul. Default: UTC.")
    @Size(min = 1, max = 64)
    @Default("UTC")
    private String timeZone;

    @JsonPropertyDescription(
            "Maximum duration of a backup, and maximum delay of its start. A backup that has not finished within this"
                    + " time is aborted. Default: 2h.")
    @Pattern(Durations.PATTERN)
    @Size(max = Durations.MAX_LENGTH)
    @ValidationRule(
            value = Durations.VALID + " && duration(self) >= duration('1m') && duration(self) <= duration('168h')",
            message = "use a duration from 1m to 7d, such as 2h")
    @Default("2h")
    private String window;

    @JsonPropertyDescription("Which scheduled backups are kept. A backup is deleted when it exceeds count or maxAge."
            + " Default: the last 5 verified backups.")
    @Default("{}")
    private RetentionSpec retention;

    @JsonPropertyDescription("Whether scheduled backups are suspended. Default: false.")
    @Default("false")
    private Boolean suspend;

    @JsonPropertyDescription(
            "CPU and memory of the container that stores a backup. Default: requests of 10m CPU and 128Mi, and a limit of 512Mi."
                    + " Defaults are adjusted to the LimitRanges and ResourceQuotas of the namespace.")
    @SchemaFrom(type = ContainerResourcesSchema.class)
    private ResourceRequirements resources;

    @JsonPropertyDescription("CPU and memory of the container that verifies a backup by loading one shard at a time."
            + " Default: the resources of a Redis container, with a CPU request of 10m.")
    @SchemaFrom(type = ContainerResourcesSchema.class)
    private ResourceRequirements verifyResources;
}
