package io.redtier.crds.usage;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import lombok.Data;

/** One of the biggest keys of a policy. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@Data
public class BigKey {

    @JsonPropertyDescription(
            "The Redis key, truncated to 128 characters. Credentials are masked with ***. Control characters and bytes that are not UTF-8 are written as hexadecimal escapes.")
    @Required
    private String key;

    @JsonPropertyDescription("Memory of the key when it was sampled, in bytes.")
    private Long memoryBytes;
}
