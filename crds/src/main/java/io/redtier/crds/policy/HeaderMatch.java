package io.redtier.crds.policy;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import lombok.Data;

/** What a header of a request must be. Every property is explained, with unit and default, by its description. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@Data
public class HeaderMatch {

    /** Told of {@code value}. */
    public static final String VALUE =
            "a header value cannot start or end with whitespace; remove the leading and trailing spaces";

    @JsonPropertyDescription("Name of the header, for example X-Plan. Case-insensitive.")
    @Required
    @Pattern("^[A-Za-z0-9!#$%&*+.^_|~-]+$")
    @Size(min = 1, max = 64)
    private String name;

    @JsonPropertyDescription("The exact value to match, for example free. Default: any value.")
    @Size(min = 1, max = 256)
    @ValidationRule(value = "self == self.trim()", message = HeaderMatch.VALUE)
    private String value;
}
