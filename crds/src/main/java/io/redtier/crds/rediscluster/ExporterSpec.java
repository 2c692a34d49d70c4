package io.redtier.crds.rediscluster;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.crd.generator.annotation.SchemaFrom;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import lombok.Data;

/** Prometheus metrics of Redis. Every property is explained, with unit and default, by its description. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@Data
public class ExporterSpec {

    @JsonPropertyDescription("Whether the exporter is enabled. Default: true.")
    @Default("true")
    private Boolean enabled;

    @JsonPropertyDescription(
            "Container image of redis_exporter, version 1.83 or later (1.87 or later with TLS). Default: the value exporterImage of the "
                    + "operator's Helm chart.")
    @Size(min = 1, max = 512)
    @ValidationRule(
            value = "self.matches('^[^[:space:]]*$') && !self.contains('://')",
            message =
                    "use the form registry/name:tag, without https:// or spaces, such as registry.example.com/redis_exporter:v1.89.0")
    private String image;

    @JsonPropertyDescription(
            "CPU and memory requests and limits of each exporter. Default: requests of 10m CPU and 24Mi memory, and a"
                    + " memory limit of 96Mi.")
    @SchemaFrom(type = ResourcesSchema.class)
    private ResourceRequirements resources;
}
