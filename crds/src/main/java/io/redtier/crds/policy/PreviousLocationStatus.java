package io.redtier.crds.policy;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import lombok.Data;

/** The backlog that a queue or a write-behind cache has under a previous key prefix or on a previous Redis. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@Data
public class PreviousLocationStatus {
    @JsonPropertyDescription("The Redis, such as RedisCluster shop/shop.")
    private String cluster;

    @JsonPropertyDescription("The key prefix, which stays reserved for this policy.")
    private String keyPrefix;

    @JsonPropertyDescription("Unfinished jobs or changes. Absent while the operator cannot read that Redis.")
    private Long pending;

    @JsonPropertyDescription("Dead letters, which stay in this location.")
    private Long dead;

    @JsonPropertyDescription("Time at which the reservation expires, even if a backlog remains (RFC 3339).")
    private String expirationTime;
}
