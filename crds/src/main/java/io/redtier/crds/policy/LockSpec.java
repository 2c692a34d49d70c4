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

/** One kind of lock; each key of it is a lock of its own. Every property is explained, with unit and default, by its description. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@Data
public class LockSpec {

    @JsonPropertyDescription("The RedisCluster that stores this lock. Default: the policy's clusterRef.")
    private ClusterRef clusterRef;

    @JsonPropertyDescription(
            "Time after which the lock expires if its owner fails without releasing it. At least 100ms. Default: 10s.")
    @Pattern(Durations.PATTERN)
    @Size(max = Durations.MAX_LENGTH)
    @ValidationRule(
            value = Durations.VALID + " && duration(self) >= duration('100ms')",
            message = "use a duration of at least 100ms, such as 500ms, 10s or 1m")
    @Default("10s")
    private String lease;

    @JsonPropertyDescription(
            "Maximum time that a caller waits for the lock. With 0s, the caller does not wait. Default: 0s.")
    @Pattern(Durations.PATTERN)
    @Size(max = Durations.MAX_LENGTH)
    @ValidationRule(value = Durations.VALID, message = Durations.VALID_MESSAGE)
    @Default("0s")
    private String maxWait;

    @JsonPropertyDescription("Whether the lease is renewed automatically while the owner is running. Default: true.")
    @Default("true")
    private Boolean renew;

    @JsonPropertyDescription(
            "Whether each owner gets a fencing token: a number greater than that of every previous owner. A data "
                    + "store can use the token to reject writes from a previous owner. Default: false.")
    @Default("false")
    private Boolean fencing;

    @JsonPropertyDescription(
            "Number of replicas that must acknowledge the lock before it is granted, at most the number of replicas "
                    + "of the RedisCluster. A higher number makes a second owner after a primary crash less likely. While fewer"
                    + " replicas are available, the lock cannot be acquired. Default: 0.")
    @Min(0)
    @Max(15)
    @Default("0")
    private Integer minReplicasAcked;
}
