package io.redtier.crds.policy;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.util.List;
import lombok.Data;

/** The progress and the report of the recording that the annotation {@code redtier.io/record} requests. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@Data
public class RecordingStatus {

    @JsonPropertyDescription("The value of the annotation redtier.io/record that this entry answers.")
    private String request;

    @JsonPropertyDescription("Time at which the instances start to record (RFC 3339).")
    private String startTime;

    @JsonPropertyDescription("Time at which the instances stop recording (RFC 3339).")
    private String endTime;

    @JsonPropertyDescription(
            "Time at which the report was made, or the request failed (RFC 3339). The report is removed after a day.")
    private String completionTime;

    @JsonPropertyDescription("Why there is no report.")
    private String error;

    @JsonPropertyDescription("Number of instances whose events the report is based on.")
    private Integer instances;

    @JsonPropertyDescription("What the report as a whole does not know.")
    private List<String> notes;

    @JsonPropertyDescription("The predictions for each cache.")
    private List<CacheAdvice> caches;

    @JsonPropertyDescription("The predictions for each limit.")
    private List<LimitAdvice> limits;

    @JsonPropertyDescription("The recommended changes of the spec. The operator never applies them.")
    private List<RecommendedChange> changes;
}
