package io.redtier.crds.policy;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import lombok.Data;

/** What one TTL would do. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@Data
public class TtlPrediction {

    @JsonPropertyDescription("The TTL.")
    private String ttl;

    @JsonPropertyDescription("The predicted hit rate, in percent.")
    private Double hitRatePercent;

    @JsonPropertyDescription("The predicted loads per minute, across all instances.")
    private Long loadsPerMinute;

    @JsonPropertyDescription("The predicted average memory in Redis, in bytes.")
    private Long memoryBytes;

    @JsonPropertyDescription("Why there is no prediction for this TTL.")
    private String unknown;
}
