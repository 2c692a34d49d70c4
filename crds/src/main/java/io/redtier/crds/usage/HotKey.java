package io.redtier.crds.usage;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import lombok.Data;

/** One of the most frequently read keys of a cache. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@Data
public class HotKey {

    @JsonPropertyDescription(
            "The cache key without its prefix, truncated to 128 characters. Credentials are masked with ***. Control characters are written as hexadecimal escapes.")
    @Required
    private String key;

    @JsonPropertyDescription(
            "Estimated number of reads in the minute before lastReported, rounded to two significant digits.")
    private Long reads;
}
