package io.redtier.crds.rediscluster;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.crd.generator.annotation.SchemaFrom;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.redtier.crds.Durations;
import lombok.Data;

/** The sentinels of a cluster. Every property is explained, with unit and default, by its description. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@ValidationRule(
        value = "!has(self.quorum) || !has(self.replicas) || self.quorum <= self.replicas",
        message = "quorum must be at most replicas",
        messageExpression =
                "'a quorum of %d can never be reached by %d sentinels; set quorum: %d, or raise replicas'.format([self.quorum, self.replicas, self.replicas / 2 + 1])",
        fieldPath = ".quorum")
@Data
public class SentinelSpec {

    /** Told of {@code downAfter}. */
    public static final String DOWN_AFTER =
            "use a duration from 100ms to 5m, such as 5s (m is minutes, ms milliseconds)";

    /** Told of {@code failoverTimeout}. */
    public static final String FAILOVER_TIMEOUT = "use a duration from 1s to 1h, such as 10s";

    @JsonPropertyDescription(
            "Number of sentinel pods. Use an odd number: 3 sentinels tolerate one failure, and 5 tolerate two. Default: 3.")
    @Min(1)
    @Max(9)
    @Default("3")
    private Integer replicas;

    @JsonPropertyDescription("Number of sentinels that must agree that the primary is down. Must be at most"
            + " sentinel.replicas. Default: 2.")
    @Min(1)
    @Max(9)
    @Default("2")
    private Integer quorum;

    @JsonPropertyDescription("Time without a response after which a sentinel considers the primary down."
            + " Values below 1100ms can cause repeated failovers. Default: 5s.")
    @Pattern(Durations.PATTERN)
    @Size(max = Durations.MAX_LENGTH)
    @ValidationRule(
            value = Durations.VALID + " && duration(self) >= duration('100ms') && duration(self) <= duration('5m')",
            message = SentinelSpec.DOWN_AFTER)
    @Default("5s")
    private String downAfter;

    @JsonPropertyDescription("Time after which an incomplete failover is retried. Default: 10s.")
    @Pattern(Durations.PATTERN)
    @Size(max = Durations.MAX_LENGTH)
    @ValidationRule(
            value = Durations.VALID + " && duration(self) >= duration('1s') && duration(self) <= duration('1h')",
            message = SentinelSpec.FAILOVER_TIMEOUT)
    @Default("10s")
    private String failoverTimeout;

    @JsonPropertyDescription("Number of replicas that resynchronize with the new primary at the same time. Default: 1.")
    @Min(1)
    @Max(16)
    @Default("1")
    private Integer parallelSyncs;

    @JsonPropertyDescription(
            "Whether a primary rejects writes while it has no replica and reaches neither a majority of"
                    + " the sentinels nor the operator. A failover would discard these writes. If the other pods and the operator"
                    + " are down rather than cut off, writes fail although no failover can happen. Changing it restarts no pod."
                    + " Default: true, but false without the condition IsolationFencing.")
    private Boolean fenceIsolatedPrimary;

    @JsonPropertyDescription(
            "Whether the operator keeps the primary without an approval when a replica and most sentinels are"
                    + " unreachable, and all unreachable pods are on one Kubernetes node. Writes of clients on that node"
                    + " are then lost. If false, the operator asks for an approval. Changing it restarts no pod."
                    + " Default: true.")
    private Boolean confirmPrimaryAutomatically;

    @JsonPropertyDescription(
            "CPU and memory of each sentinel. Default: requests of 20m CPU and 32Mi, and a limit of 128Mi."
                    + " Defaults are adjusted to the LimitRanges and ResourceQuotas of the namespace.")
    @SchemaFrom(type = ContainerResourcesSchema.class)
    private ResourceRequirements resources;

    @JsonPropertyDescription("The name under which the sentinels monitor the primary, such as mymaster. Immutable."
            + " Default: the name of the RedisCluster.")
    @Size(max = 63)
    @ValidationRule(
            value = "self.matches('^[A-Za-z0-9][A-Za-z0-9._-]*$')",
            message = "use letters, digits and . _ -, starting with a letter or digit, such as mymaster")
    private String primaryName;
}
