package io.redtier.crds.policy;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.util.List;
import lombok.Data;

/** The answer to the request in the annotation {@code redtier.io/queue}. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@Data
public class QueueRequestStatus {

    @JsonPropertyDescription("The action, the time and the queue of the request that this entry answers.")
    private String request;

    @JsonPropertyDescription("Time at which the request ended (RFC 3339). Absent while it is in progress.")
    private String completionTime;

    @JsonPropertyDescription("Number of dead letters that were retried or discarded so far.")
    private Long processed;

    @JsonPropertyDescription(
            "Up to 50 dead letters, the newest first. They are removed with the annotation, or after a minute.")
    private List<DeadLetterStatus> deadLetters;

    @JsonPropertyDescription("Why the request failed, or why it makes no progress.")
    private String error;
}
