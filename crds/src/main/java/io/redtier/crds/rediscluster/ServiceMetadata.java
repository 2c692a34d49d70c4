package io.redtier.crds.rediscluster;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import java.util.Map;
import lombok.Data;

/** The labels and annotations of a Service. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@Data
public class ServiceMetadata {

    @JsonPropertyDescription("Labels to add to the Service. Default: none.")
    @Size(max = 32)
    @ValidationRule(
            value = "!self.exists(k, k.startsWith('redtier.io/') || k in ['app.kubernetes.io/name',"
                    + " 'app.kubernetes.io/instance', 'app.kubernetes.io/component', 'app.kubernetes.io/managed-by'])",
            message = "one of these labels is set by the operator; use a custom key, such as example.com/team")
    private Map<String, @Size(max = 63) String> labels;

    @JsonPropertyDescription(
            "Annotations to add to the Service, for example to configure a cloud load balancer. Default: none.")
    @Size(max = 32)
    private Map<String, @Size(max = 4096) String> annotations;
}
