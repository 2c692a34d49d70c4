package io.redtier.crds.usage;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import lombok.Data;

/** One way to free memory on a Redis that is nearly full. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@Data
public class UsageAdvice {

    @JsonPropertyDescription("The CachePolicy to change, as namespace/name. Absent if the advice is not about a cache.")
    private String policy;

    @JsonPropertyDescription("The cache to shorten or shrink. Absent if the advice is not about a cache.")
    private String cache;

    @JsonPropertyDescription("The share of the memory and of the hits that the advice is based on.")
    private String finding;

    @JsonPropertyDescription("What to change.")
    private String action;
}
