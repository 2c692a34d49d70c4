package io.redtier.crds.policy;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import java.util.List;
import lombok.Data;

/** The jobs of one queue, as the operator reads them from Redis. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@Data
public class QueueStatus {

    @JsonPropertyDescription("Name of the queue.")
    @Required
    private String name;

    @JsonPropertyDescription("The backlog: jobs that are due, and that no worker runs.")
    private Long waiting;

    @JsonPropertyDescription("Jobs that workers are running.")
    private Long running;

    @JsonPropertyDescription("Jobs that are not due yet.")
    private Long delayed;

    @JsonPropertyDescription("Dead letters.")
    private Long dead;

    @JsonPropertyDescription("Time since which the oldest waiting job has been due (RFC 3339). Absent if no job waits.")
    private String oldestDueTime;

    @JsonPropertyDescription(
            "Number of dead letters that were deleted so far because of maxDeadLetters. Absent if there are none.")
    private Long deletedDeadLetters;

    @JsonPropertyDescription("True while the published policy pauses the queue.")
    private Boolean paused;

    @JsonPropertyDescription("True while the queue's rate keeps waiting jobs from free workers.")
    private Boolean throttled;

    @JsonPropertyDescription("True while the operator cannot read Redis. The numbers are then the last known ones.")
    private Boolean stale;

    @JsonPropertyDescription(
            "Locations from before a change of keyPrefix or clusterRef; waiting, running and delayed include their jobs.")
    private List<PreviousLocationStatus> previousLocations;
}
