package io.redtier.crds.externalredis;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import lombok.Data;

/** What sentinels have to be told. Every property is explained, with unit and default, by its description. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@Data
public class ExternalSentinel {

    @JsonPropertyDescription(
            "Name under which the sentinels monitor the primary, as in their directive \"sentinel monitor <name>\". "
                    + "Often mymaster.")
    @Required
    @Size(min = 1, max = 128)
    @ValidationRule(
            value = "self.matches('^[A-Za-z0-9._-]+$')",
            message =
                    "primaryName can contain only letters, digits and . _ -; use the name after \"sentinel monitor\" in sentinel.conf")
    private String primaryName;

    @JsonPropertyDescription(
            "Credentials for the sentinels, which are separate from the credentials for Redis. Default: no "
                    + "authentication to sentinels.")
    private LoginSecretRef secretRef;
}
