package io.redtier.crds.policy;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import lombok.Data;

/** One subject that a limit rejected. Every property is explained, with unit and default, by its description. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@Data
public class TopKey {

    @JsonPropertyDescription("The rate limit key, for example a client address. Credentials are masked with ***.")
    @Required
    private String key;

    @JsonPropertyDescription(
            "Minimum number of requests with this key that were rejected, or would have been rejected in Shadow mode,"
                    + " rounded to two significant digits.")
    private Long rejected;
}
