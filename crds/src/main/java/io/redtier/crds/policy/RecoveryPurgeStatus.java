package io.redtier.crds.policy;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.util.List;
import lombok.Data;

/** The purge of a policy's caches after the last automatic recovery of one RedisCluster. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@Data
public class RecoveryPurgeStatus {

    @JsonPropertyDescription("The RedisCluster, as namespace/name.")
    private String cluster;

    @JsonPropertyDescription("The status.lastRecovery.completionTime of the RedisCluster.")
    private String recoveryTime;

    @JsonPropertyDescription("Names of the purged caches. Instances stop serving the purged values within one second.")
    private List<String> caches;

    @JsonPropertyDescription(
            "Names of the caches that were not purged, because they can hold the only copy of their values.")
    private List<String> keptCaches;
}
