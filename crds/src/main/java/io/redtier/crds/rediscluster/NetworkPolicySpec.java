package io.redtier.crds.rediscluster;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import lombok.Data;

/** Who can connect to the pods. Every property is explained, with unit and default, by its description. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@Data
public class NetworkPolicySpec {

    // No default in the schema: the API server would fill it in for objects that it has stored before, too.
    @JsonPropertyDescription(
            "Whether the operator manages a NetworkPolicy that allows connections only from this namespace, the "
                    + "namespaces in access.allowedNamespaces and the operator. Default: true for a new "
                    + "RedisCluster, and otherwise the state that the condition NetworkIsolated reports.")
    private Boolean enabled;
}
