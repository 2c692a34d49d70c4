package io.redtier.crds.policy;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.util.List;
import lombok.Data;

/** What other TTLs would do for one cache. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@Data
public class CacheAdvice {

    @JsonPropertyDescription("Name of the cache.")
    private String name;

    @JsonPropertyDescription("The current TTL.")
    private String ttl;

    @JsonPropertyDescription("Exact number of reads during the recording.")
    private Long reads;

    @JsonPropertyDescription("The measured hit rate, in percent.")
    private Double hitRatePercent;

    @JsonPropertyDescription("Percentage of the keys that were recorded.")
    private Double samplePercent;

    @JsonPropertyDescription("One entry for each TTL from an eighth to eight times the current TTL.")
    private List<TtlPrediction> predictions;

    @JsonPropertyDescription(
            "Number of recorded reloads of a key that was not invalidated since its previous load. Absent if invalidations may be missing from the recording.")
    private Long comparedReloads;

    @JsonPropertyDescription(
            "Number of those reloads that found a changed value, which indicates a missing invalidation.")
    private Long changedReloads;

    @JsonPropertyDescription("The longest time for which readers may have seen such an old value.")
    private String maxStaleness;

    @JsonPropertyDescription("What the report does not know about this cache.")
    private List<String> notes;
}
