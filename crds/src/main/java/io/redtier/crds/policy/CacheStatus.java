package io.redtier.crds.policy;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import io.redtier.crds.usage.HotKey;
import java.util.List;
import lombok.Data;

/** What one cache did lately. Every property is explained, with unit and default, by its description. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@Data
public class CacheStatus {

    @JsonPropertyDescription("Name of the cache.")
    @Required
    private String name;

    @JsonPropertyDescription(
            "Hits as a percentage of all reads in the minute before lastReported, across all live instances.")
    private Integer hitRatePercent;

    @JsonPropertyDescription("Number of reads in the minute before lastReported, rounded to two significant digits.")
    private Long reads;

    @JsonPropertyDescription(
            "Number of loads caused by misses in the minute before lastReported, rounded to two significant digits.")
    private Long loads;

    @JsonPropertyDescription(
            "Number of misses that waited for another caller's load in the minute before lastReported, rounded to two"
                    + " significant digits.")
    private Long stampedesAverted;

    @JsonPropertyDescription("Number of loads that were running at lastReported, across all live instances.")
    private Long loadsInFlight;

    @JsonPropertyDescription(
            "Number of misses that shared a load within their instance in the minute before lastReported, for example while"
                    + " Redis was unavailable. Rounded to two significant digits.")
    private Long sharedLoads;

    @JsonPropertyDescription(
            "Number of misses that loadLimit rejected in the minute before lastReported, rounded to two significant digits.")
    private Long rejectedLoads;

    @JsonPropertyDescription(
            "Number of reads that got a stale value in the minute before lastReported, rounded to two significant digits.")
    private Long staleReads;

    @JsonPropertyDescription(
            "Number of values that were not stored in the minute before lastReported, because Redis lacked memory or"
                    + " the namespace exceeded its budget. Rounded to two significant digits.")
    private Long skippedValues;

    @JsonPropertyDescription(
            "Up to five keys with the most reads in the minute before lastReported. Omitted with reportTopKeys: false.")
    private List<HotKey> hotKeys;

    @JsonPropertyDescription(
            "Time when these metrics were collected (RFC 3339). They are updated at most once a minute, and only when"
                    + " they change.")
    private String lastReported;
}
