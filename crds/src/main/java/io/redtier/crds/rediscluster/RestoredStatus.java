package io.redtier.crds.rediscluster;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import lombok.Data;

/** The backup that a RedisCluster began with. Every property is explained, with unit and default, by its description. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@Data
public class RestoredStatus {

    @JsonPropertyDescription("Directory of the backup.")
    private String path;

    @JsonPropertyDescription("Number of shards in the backup. The RedisCluster starts with this number of shards.")
    private Integer shards;

    @JsonPropertyDescription("Number of keys in the backup.")
    private Long keys;

    @JsonPropertyDescription(
            "True if the backup is larger than the memory of the Redis nodes, so that Redis evicts some of the restored keys.")
    private Boolean exceedsMemory;

    @JsonPropertyDescription(
            "Number of shards across which the data still has to be rebalanced in the last step of the restore. This "
                    + "step does not wait for the maintenance window. Absent when the step is complete.")
    private Integer pendingShards;

    @JsonPropertyDescription("Time when the backup was completely loaded. Absent until then.")
    private String completedAt;
}
