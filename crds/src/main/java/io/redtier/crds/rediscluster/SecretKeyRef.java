package io.redtier.crds.rediscluster;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import io.redtier.crds.Names;
import lombok.Data;

/** One entry of a Secret in the namespace of the RedisCluster. Every property is explained, with unit and default, by its description. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@Data
public class SecretKeyRef {

    @JsonPropertyDescription("Name of the Secret. The Secret must have the label redtier.io/use=allowed.")
    @Required
    @Size(min = 1, max = 253)
    @ValidationRule(value = Names.ALONE, message = Names.ALONE_MESSAGE)
    private String name;

    @JsonPropertyDescription("Key in the Secret. Default: password.")
    @Size(min = 1, max = 253)
    @Default("password")
    private String key;
}
