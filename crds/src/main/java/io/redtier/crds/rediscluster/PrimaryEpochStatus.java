package io.redtier.crds.rediscluster;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import lombok.Data;

/** The latest primary of a RedisCluster in Sentinel mode, and its configuration epoch. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@Data
public class PrimaryEpochStatus {

    @JsonPropertyDescription("Name of the primary's pod.")
    private String pod;

    @JsonPropertyDescription("The sentinels' configuration epoch in which the pod became the primary. An election by "
            + "the operator raises the epoch by one million.")
    private Long epoch;

    @JsonPropertyDescription("Replication ID of the primary. Absent while the operator is electing the primary.")
    private String replicationId;
}
