package io.redtier.crds.rediscluster;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import io.redtier.crds.Durations;
import lombok.Data;

/** How the nodes of mode Cluster work together. Every property is explained, with unit and default, by its description. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@Data
public class ClusterModeSpec {

    @JsonPropertyDescription(
            "Time without a response after which the other Redis nodes consider a node failed and promote one of its "
                    + "replicas. From 1s to 5m. Default: 5s.")
    @Pattern(Durations.PATTERN)
    @Size(max = Durations.MAX_LENGTH)
    @ValidationRule(
            value = Durations.VALID + " && duration(self) >= duration('1s') && duration(self) <= duration('5m')",
            message =
                    "use a duration from 1s to 5m, such as 5s or 15s; with a shorter timeout, a brief network interruption "
                            + "causes a failover")
    @Default("5s")
    private String nodeTimeout;

    @JsonPropertyDescription(
            "Whether all Redis nodes reject every request while any slot has no primary. If false, only requests for "
                    + "the affected slots fail. Default: false.")
    @Default("false")
    private Boolean requireFullCoverage;

    @JsonPropertyDescription(
            "Whether Redis nodes tell clients their stable DNS names instead of their pod addresses. Changing it restarts"
                    + " no pod. Not allowed with externalAccess. Default: false.")
    private Boolean announceHostnames;
}
