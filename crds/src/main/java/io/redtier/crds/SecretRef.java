package io.redtier.crds;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import lombok.Data;

/** A Secret in the namespace of the resource that names it. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@Data
public class SecretRef {

    @JsonPropertyDescription("Name of the Secret. The Secret must have the label redtier.io/use=allowed.")
    @Required
    @Size(min = 1, max = 253)
    @ValidationRule(value = Names.ALONE, message = Names.ALONE_MESSAGE)
    private String name;
}
