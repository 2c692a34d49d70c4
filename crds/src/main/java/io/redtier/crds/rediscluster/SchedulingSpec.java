package io.redtier.crds.rediscluster;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import io.fabric8.kubernetes.api.model.Toleration;
import io.redtier.crds.Names;
import java.util.List;
import java.util.Map;
import lombok.Data;

/** Where the pods run. Every property is explained, with unit and default, by its description. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@Data
public class SchedulingSpec {

    /** Told of {@code tolerations}. */
    public static final String TOLERATION_WORDS =
            "operator must be Exists or Equal, and effect must be NoSchedule, PreferNoSchedule or NoExecute; the "
                    + "values are case-sensitive";

    @JsonPropertyDescription("Spreads the pods across zones (topology.kubernetes.io/zone). Default: Preferred.")
    @Default("{}")
    private SpreadSpec zone;

    @JsonPropertyDescription("Spreads the pods across Kubernetes nodes (kubernetes.io/hostname). Default: Preferred.")
    @Default("{}")
    private SpreadSpec node;

    @JsonPropertyDescription("Labels that a Kubernetes node must have to run the pods. Default: none.")
    @Size(max = 32)
    private Map<String, String> nodeSelector;

    @JsonPropertyDescription("Taints that the pods tolerate. Default: none.")
    @Size(max = 32)
    @ValidationRule(
            value = "self.all(t, (!has(t.operator) || t.operator in ['', 'Exists', 'Equal', 'Lt', 'Gt'])"
                    + " && (!has(t.effect) || t.effect in ['', 'NoSchedule', 'PreferNoSchedule', 'NoExecute']))",
            message = SchedulingSpec.TOLERATION_WORDS)
    private List<Toleration> tolerations;

    @JsonPropertyDescription("PriorityClass of the pods. Default: none.")
    @Size(min = 1, max = 253)
    @ValidationRule(value = Names.ALONE, message = Names.ALONE_MESSAGE)
    private String priorityClassName;
}
