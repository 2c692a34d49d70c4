package io.redtier.crds.policy;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import lombok.Data;

/** What a rejected client is told. Every property is explained, with unit and default, by its description. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@Data
public class LimitResponse {

    @JsonPropertyDescription("HTTP status code for a rejected request. Default: 429.")
    @Min(400)
    @Max(599)
    @Default("429")
    private Integer status;

    @JsonPropertyDescription(
            "Draft: the RateLimit and RateLimit-Policy headers (draft-ietf-httpapi-ratelimit-headers-11) in addition "
                    + "to Retry-After. Legacy: X-RateLimit-Limit, X-RateLimit-Remaining and X-RateLimit-Reset. None: only "
                    + "Retry-After. Default: Draft.")
    @Default("Draft")
    private ResponseHeaders headers;
}
