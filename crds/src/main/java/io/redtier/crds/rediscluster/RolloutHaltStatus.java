package io.redtier.crds.rediscluster;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import lombok.Data;

/** The failure that has halted the rolling updates that the operator causes. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@Data
public class RolloutHaltStatus {

    @JsonPropertyDescription(
            "Identifies the version and the settings of the operator at the failure. The halt applies until they change.")
    private String id;

    @JsonPropertyDescription("The RedisCluster whose rolling update failed, as namespace/name.")
    private String failedCluster;
}
