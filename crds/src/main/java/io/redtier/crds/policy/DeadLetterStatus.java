package io.redtier.crds.policy;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import lombok.Data;

/** One dead letter of a queue, without its payload. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@Data
public class DeadLetterStatus {

    @JsonPropertyDescription("ID of the job, with evident credentials masked. Omitted with reportTopKeys: false.")
    private String id;

    @JsonPropertyDescription(
            "The start of the error of the last attempt, with credentials masked. Omitted with reportTopKeys: false.")
    private String error;

    @JsonPropertyDescription("Number of attempts.")
    private Integer attempts;

    @JsonPropertyDescription("Time at which the job became a dead letter (RFC 3339).")
    private String time;
}
