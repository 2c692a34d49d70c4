package io.redtier.crds.rediscluster;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import lombok.Data;

/** The backup that a RedisCluster began with. Every property is explained, with unit and default, by its description. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@Data
public class RestoredStatus {

    @JsonPropertyDescription("Folder of the backup.")
    private String path;

    @JsonPropertyDescription("Number of its shards, with which the RedisCluster begins.")
    private Integer shards;

    @JsonPropertyDescription("Number of keys in the backup.")
    private Long keys;

    @JsonPropertyDescription(
            "True if the backup is larger than the memory of the nodes, so that Redis evicts some of its keys.")
    private Boolean exceedsMemory;

    @JsonPropertyDescription(
            "The number of shards that the data is still to be spread over as the last step of the restore, which"
                    + " does not wait for the maintenance window. Absent when that step is done.")
    private Integer pendingShards;

    @JsonPropertyDescription("When all of it was loaded; missing until then.")
    private String completedAt;
}
