package io.redtier.crds.policy;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import lombok.Data;

/** The answer to the last request with the annotation {@code redtier.io/quota}. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@Data
public class SubjectUsageStatus {

    @JsonPropertyDescription("The value of the annotation redtier.io/quota that this entry answers.")
    private String request;

    @JsonPropertyDescription("Time of the answer (RFC 3339).")
    private String time;

    @JsonPropertyDescription(
            "How much the subject has used, or how many permits it holds. After a reset, the usage before the reset.")
    private Long used;

    @JsonPropertyDescription("How much the subject may use.")
    private Long limit;

    @JsonPropertyDescription("Time at which nothing counts against the subject any more (RFC 3339).")
    private String resetTime;

    @JsonPropertyDescription("Why the request failed. Absent if it succeeded.")
    private String error;
}
