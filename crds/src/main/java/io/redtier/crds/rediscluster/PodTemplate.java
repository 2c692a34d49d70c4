package io.redtier.crds.rediscluster;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.crd.generator.annotation.SchemaFrom;
import io.fabric8.generator.annotation.Default;
import java.util.Map;
import lombok.Data;

/** What the pods of a RedisCluster have beside what Redtier gives them. Every property is explained by its description. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@Data
public class PodTemplate {

    @JsonPropertyDescription(
            "Fixed: the pods run as user and group 999, as in the official images. FromCluster: the pods specify no "
                    + "user, group or fsGroup, for platforms such as OpenShift that assign them per namespace. Default: Fixed.")
    @Default("Fixed")
    private PodUser userId;

    @JsonPropertyDescription("Labels and annotations of the pods. Default: only those that Redtier sets.")
    private PodMetadata metadata;

    @JsonPropertyDescription(
            "Pod fields in the same format as in a Deployment, merged as in a Kubernetes strategic merge patch. They "
                    + "must meet the restricted Pod Security Standard. Every referenced ServiceAccount, Secret, ConfigMap and "
                    + "PersistentVolumeClaim must have the label redtier.io/use=allowed. Default: none.")
    @SchemaFrom(type = PodSpecSchema.class)
    // As it was written: what is wrong with it is said by the operator, and must not keep anybody from reading it.
    private Map<String, Object> spec;
}
