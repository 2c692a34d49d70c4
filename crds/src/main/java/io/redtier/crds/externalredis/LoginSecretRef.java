package io.redtier.crds.externalredis;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import io.redtier.crds.Names;
import lombok.Data;

/** A Secret with a login. Every property is explained, with unit and default, by its description. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@Data
public class LoginSecretRef {

    @JsonPropertyDescription(
            "Name of the Secret, in the namespace of the ExternalRedis. The Secret must have the label "
                    + "redtier.io/use=allowed.")
    @Required
    @Size(min = 1, max = 253)
    @ValidationRule(value = Names.ALONE, message = Names.ALONE_MESSAGE)
    private String name;

    @JsonPropertyDescription(
            "Key of the username in the Secret. If the Secret has no such key, the Redis user default is used. "
                    + "Default: username.")
    @Size(min = 1, max = 253)
    @Default("username")
    private String usernameKey;

    @JsonPropertyDescription("Key of the password in the Secret. Default: password.")
    @Size(min = 1, max = 253)
    @Default("password")
    private String passwordKey;
}
