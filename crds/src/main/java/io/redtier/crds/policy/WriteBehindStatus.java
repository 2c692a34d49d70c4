package io.redtier.crds.policy;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import java.util.List;
import lombok.Data;

/** The write-behind changes of one cache, as the operator reads them from Redis. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@Data
public class WriteBehindStatus {

    @JsonPropertyDescription("Name of the cache.")
    @Required
    private String name;

    @JsonPropertyDescription("Changes that are not written to the origin yet.")
    private Long pending;

    @JsonPropertyDescription("Changes that became dead letters.")
    private Long dead;

    @JsonPropertyDescription("Time of the oldest pending change (RFC 3339). Absent if no change is pending.")
    private String oldestPendingTime;

    @JsonPropertyDescription("True while the operator cannot read Redis. The numbers are then the last known ones.")
    private Boolean stale;

    @JsonPropertyDescription(
            "Locations from before a change of keyPrefix or clusterRef; pending includes their changes.")
    private List<PreviousLocationStatus> previousLocations;
}
