package io.redtier.crds.policy;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import lombok.Data;

/** The instances of the workloads that a policy selects. Every property is explained, with unit and default, by its description. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@Data
public class InstancesStatus {

    @JsonPropertyDescription("Number of live instances that have loaded the published revision.")
    private Integer loaded;

    @JsonPropertyDescription("Number of live instances, that is, instances that reported in the last 30 s.")
    private Integer total;

    @JsonPropertyDescription("The text loaded/total, as shown by kubectl get.")
    private String summary;
}
