package io.redtier.crds.policy;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import io.redtier.crds.ClusterRef;
import io.redtier.crds.Durations;
import lombok.Data;

/** One work queue. Every property is explained, with unit and default, by its description. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@Data
public class QueueSpec {

    @JsonPropertyDescription("The RedisCluster that stores this queue. Default: the policy's clusterRef.")
    private ClusterRef clusterRef;

    @JsonPropertyDescription("Number of jobs that each worker process runs concurrently. Default: 5.")
    @Min(1)
    @Max(1000)
    @Default("5")
    private Integer workers;

    @JsonPropertyDescription(
            "Number of attempts after which a failing job becomes a dead letter and is kept with its error. Default: 3.")
    @Min(1)
    @Max(100)
    @Default("3")
    private Integer maxAttempts;

    @JsonPropertyDescription("The delay before a failed job is retried.")
    @Default("{}")
    private QueueBackoff backoff;

    @JsonPropertyDescription(
            "How soon the job of a dead worker moves on: the time without a heartbeat after which its attempt fails. The"
                    + " library and the sidecar send the heartbeat while a job runs. At least 1s. Default: 30s.")
    @Pattern(Durations.PATTERN)
    @Size(max = Durations.MAX_LENGTH)
    @ValidationRule(
            value = Durations.VALID + " && duration(self) >= duration('1s')",
            message = "use a duration of at least 1s, such as 30s or 5m")
    @Default("30s")
    private String visibilityTimeout;

    @JsonPropertyDescription(
            "Time after which the attempt of a job that reports no progress fails. Each report restarts it. At least 1s."
                    + " Default: 10m or five times visibilityTimeout, whichever is longer.")
    @Pattern(Durations.PATTERN)
    @Size(max = Durations.MAX_LENGTH)
    @ValidationRule(
            value = Durations.VALID + " && duration(self) >= duration('1s')",
            message = "use a duration of at least 1s, such as 30s or 5m")
    private String timeout;

    @JsonPropertyDescription(
            "How long a completed job is remembered. During this time, a job with the same ID is not added again. "
                    + "With 0s, completed jobs are not remembered. Default: 1h.")
    @Pattern(Durations.PATTERN)
    @Size(max = Durations.MAX_LENGTH)
    @ValidationRule(value = Durations.VALID, message = Durations.VALID_MESSAGE)
    @Default("1h")
    private String keepCompleted;

    @JsonPropertyDescription(
            "Number of dead letters that are kept. Above it, the oldest are deleted, which the status counts. The highest"
                    + " value keeps all dead letters. Default: 10000000.")
    @Min(1)
    @Max(10_000_000)
    private Integer maxDeadLetters;

    @JsonPropertyDescription(
            "Set to true to let workers start no jobs. Running jobs finish, and jobs can still be added. kubectl redtier"
                    + " queue pause and resume change this field. Default: false.")
    private Boolean paused;

    @JsonPropertyDescription(
            "Limits how many jobs begin, across all workers and including retries. The burst is one second's worth, and at"
                    + " least one job. Default: no limit.")
    private QueueRate rate;
}
