package io.redtier.crds.rediscluster;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.util.List;
import lombok.Data;

/** What the load of the last week would have needed. Every property is explained by its description. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@Data
public class SizingStatus {

    @JsonPropertyDescription("The spec values that would have been sufficient for the observed load.")
    private String advice;

    @JsonPropertyDescription("Daily peaks of the last seven days, oldest first.")
    private List<PeakStatus> peaks;
}
