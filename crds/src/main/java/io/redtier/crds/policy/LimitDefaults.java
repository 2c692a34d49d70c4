package io.redtier.crds.policy;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import lombok.Data;

/** What holds for all limits of the policy. Every property is explained, with unit and default, by its description. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@Data
public class LimitDefaults {

    @JsonPropertyDescription(
            "How limits behave while Redis is unreachable. Allow: requests are allowed (fail open). Deny: requests "
                    + "are rejected (fail closed). LocalShare: each instance enforces its share of the limit, which is the "
                    + "limit divided by the number of live instances that it knows. An instance that starts during the outage "
                    + "knows only itself. The share is granted at a steady rate with bursts of up to one share, so up to twice "
                    + "the share can pass in one window. Default: Allow.")
    @Default("Allow")
    private LimitFailureMode onRedisFailure;
}
