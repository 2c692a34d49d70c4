package io.redtier.crds.rediscluster;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import lombok.Data;

/** What the operator has scaled. Every property is explained by its description. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@Data
public class AutoscalingStatus {

    @JsonPropertyDescription("Desired number of shards. Absent when spec.shards determines the number.")
    private Integer shards;

    @JsonPropertyDescription("Desired number of replicas. Absent when spec.replicas determines the number.")
    private Integer replicas;

    @JsonPropertyDescription("Time of the last decision to scale out.")
    private String scaledOutAt;

    @JsonPropertyDescription("Time of the last decision to scale in.")
    private String scaledInAt;
}
