package io.redtier.crds.policy;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.util.List;
import lombok.Data;

/** What other rates would do for one limit. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@Data
public class LimitAdvice {

    @JsonPropertyDescription("Name of the limit.")
    private String name;

    @JsonPropertyDescription("The current rate.limit.")
    private Long limit;

    @JsonPropertyDescription("The rate.window, which is the same for all predictions.")
    private String window;

    @JsonPropertyDescription("Exact number of requests at the default rate during the recording.")
    private Long requests;

    @JsonPropertyDescription("Estimated number of subjects that sent these requests.")
    private Long subjects;

    @JsonPropertyDescription("Percentage of the subjects that were recorded in addition to the busiest subjects.")
    private Double samplePercent;

    @JsonPropertyDescription("One entry for each rate from an eighth to eight times the current rate.")
    private List<RatePrediction> predictions;

    @JsonPropertyDescription("The lowest rate that rejects no request of 99.9% of the subjects.")
    private RatePrediction lowest;

    @JsonPropertyDescription("What the report does not know about this limit.")
    private List<String> notes;
}
