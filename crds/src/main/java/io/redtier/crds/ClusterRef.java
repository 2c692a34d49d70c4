package io.redtier.crds;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import lombok.Data;

/** Names the RedisCluster or ExternalRedis that holds the data of a policy. Every property is explained, with unit and default, by its description. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@Data
public class ClusterRef {

    // No default in the schema: the API server would fill it in for policies that it has stored before, too.
    @JsonPropertyDescription(
            "RedisCluster: a Redis that the operator manages. ExternalRedis: a Redis that is managed outside Redtier."
                    + " Default: RedisCluster.")
    private ClusterKind kind;

    @JsonPropertyDescription("Name of the RedisCluster or ExternalRedis.")
    @Required
    @Size(min = 1, max = 63)
    @ValidationRule(value = Names.ALONE, message = Names.ALONE_MESSAGE)
    private String name;

    @JsonPropertyDescription(
            "Namespace of the RedisCluster or ExternalRedis. A resource in another namespace must allow the policy's "
                    + "namespace in access.allowedNamespaces. Default: the namespace of the policy.")
    @Size(min = 1, max = 63)
    @ValidationRule(value = Names.ALONE, message = Names.ALONE_MESSAGE)
    private String namespace;
}
