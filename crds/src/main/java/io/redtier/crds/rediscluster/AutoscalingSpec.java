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

/** How many shards or replicas there may be, and what for. Every property is explained, with unit and default, by its description. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@ValidationRule(
        value = "has(self.maxShards) || has(self.maxReplicas)",
        message =
                "autoscaling requires a maximum; set maxShards or maxReplicas, for example maxShards: 10 or maxReplicas: 5")
@ValidationRule(
        value = "!has(self.maxShards) || (has(self.minShards) ? self.minShards : 3) <= self.maxShards",
        message = "minShards (default 3) must not be above maxShards",
        fieldPath = ".maxShards")
@ValidationRule(
        value = "!has(self.maxReplicas) || (has(self.minReplicas) ? self.minReplicas : 1) <= self.maxReplicas",
        message = "minReplicas (default 1) must not be above maxReplicas",
        fieldPath = ".maxReplicas")
@Data
public class AutoscalingSpec {

    @JsonPropertyDescription("Minimum number of shards. Default: 3.")
    @Min(3)
    @Max(64)
    private Integer minShards;

    @JsonPropertyDescription(
            "Maximum number of shards. When it is set, the operator chooses the number of shards, starting from "
                    + "spec.shards. Applies only to Cluster mode. No default.")
    @Min(3)
    @Max(64)
    private Integer maxShards;

    @JsonPropertyDescription("Minimum number of replicas (per primary in Cluster mode). Default: 1.")
    @Min(1)
    @Max(15)
    private Integer minReplicas;

    @JsonPropertyDescription(
            "Maximum number of replicas. When it is set, the operator chooses the number of replicas, starting from "
                    + "spec.replicas. No default.")
    @Min(1)
    @Max(15)
    private Integer maxReplicas;

    @JsonPropertyDescription("Target memory usage of the primaries, as a percentage of their maxmemory. Default: 80.")
    @Min(10)
    @Max(90)
    @Default("80")
    private Integer memoryPercent;

    @JsonPropertyDescription(
            "Target CPU usage of each Redis node, as a percentage of one core. Redis runs commands on a single core. "
                    + "Default: 70.")
    @Min(10)
    @Max(90)
    @Default("70")
    private Integer cpuPercent;

    @JsonPropertyDescription(
            "Target number of operations per second for each Redis node. Default: no target; only CPU usage limits the load.")
    @Min(1)
    @Max(Integer.MAX_VALUE)
    private Integer opsPerSecondPerNode;

    @JsonPropertyDescription("Minimum time between a scale-in and the next scale-out. Default: 60s.")
    @Pattern(Durations.PATTERN)
    @Size(max = Durations.MAX_LENGTH)
    @ValidationRule(
            value = Durations.VALID + " && duration(self) >= duration('10s') && duration(self) <= duration('24h')",
            message = "use a duration from 10s to 24h, such as 60s")
    @Default("60s")
    private String scaleOutCooldown;

    @JsonPropertyDescription("Minimum time between any scaling and the next scale-in. Default: 300s.")
    @Pattern(Durations.PATTERN)
    @Size(max = Durations.MAX_LENGTH)
    @ValidationRule(
            value = Durations.VALID + " && duration(self) >= duration('10s') && duration(self) <= duration('24h')",
            message = "use a duration from 10s to 24h, such as 300s")
    @Default("300s")
    private String scaleInCooldown;

    @JsonPropertyDescription(
            "Whether the operator only reports its scaling decisions in the status, without applying them. Default: false.")
    @Default("false")
    private Boolean dryRun;
}
