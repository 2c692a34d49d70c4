package io.redtier.crds.rediscluster;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import java.util.List;
import lombok.Data;

/** A module of the image that the Redis nodes load. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@Data
public class ModuleSpec {

    @JsonPropertyDescription("File name of the module without .so, such as rejson or libjson. The file must be in"
            + " /usr/local/lib/redis/modules or /usr/lib/valkey of the image.")
    @Required
    @Size(min = 1, max = 64)
    @ValidationRule(
            value = "self.matches('^[A-Za-z0-9][A-Za-z0-9._-]*$') && !self.endsWith('.so')",
            message = "use the module's file name without a directory and without .so, such as rejson or libjson")
    private String name;

    @JsonPropertyDescription("Arguments of the module, one per item, such as [MAXSEARCHRESULTS, \"1000\"]. They are"
            + " visible in the pod spec, so do not put passwords here. Default: none.")
    @Size(max = 64)
    private List<@Size(max = 1024) String> args;
}
