package io.redtier.crds.policy;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import lombok.Data;

/** What one rate would have done during a recording. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@Data
public class RatePrediction {

    @JsonPropertyDescription("The rate.limit.")
    private Long limit;

    @JsonPropertyDescription("The rate.burst, in proportion to the limit. Absent if the policy sets no burst.")
    private Long burst;

    @JsonPropertyDescription("Number of requests that would have been rejected.")
    private Long rejectedRequests;

    @JsonPropertyDescription("Number of subjects with at least one rejected request.")
    private Long rejectedSubjects;
}
