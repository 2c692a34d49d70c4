package io.redtier.crds.policy;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import java.util.List;
import lombok.Data;

/** What one limit decided lately. Every property is explained, with unit and default, by its description. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@Data
public class LimitStatus {

    @JsonPropertyDescription("Name of the limit.")
    @Required
    private String name;

    @JsonPropertyDescription(
            "Number of requests allowed in the minute before lastReported, across all live instances, rounded to two "
                    + "significant digits.")
    private Long allowed;

    @JsonPropertyDescription(
            "Number of requests rejected in the minute before lastReported, rounded to two significant digits.")
    private Long rejected;

    @JsonPropertyDescription(
            "Number of requests over the limit that Shadow mode allowed in the minute before lastReported, rounded to"
                    + " two significant digits.")
    private Long shadowRejected;

    @JsonPropertyDescription(
            "Up to five keys with the most rejections in the minute before lastReported. Omitted with reportTopKeys: false.")
    private List<TopKey> topKeys;

    @JsonPropertyDescription(
            "Time when these metrics were collected (RFC 3339). They are updated at most once a minute, and only when"
                    + " they change.")
    private String lastReported;
}
