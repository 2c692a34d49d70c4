package io.redtier.crds.externalredis;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.redtier.crds.rediscluster.EvictionPolicy;
import lombok.Data;

/** Properties of a server that the operator cannot find out. Each description gives the default. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@Data
public class DeclaredProperties {

    @JsonPropertyDescription("The eviction policy (maxmemory-policy) of a server that does not report it. If the server"
            + " reports a policy, this field is ignored. Default: the reported policy, or unknown.")
    private EvictionPolicy evictionPolicy;

    @JsonPropertyDescription(
            "Whether the server keeps its data when it restarts. Queues and write-behind caches require"
                    + " this. Set it to true for a service that is durable without an append-only file, such as MemoryDB."
                    + " Default: whether the server reports an append-only file, or unknown.")
    private Boolean durable;

    @JsonPropertyDescription("Whether the endpoint is a proxy in front of several shards, so that all keys of a script"
            + " must be in one hash slot. Ignored in Cluster mode. Default: detected with a script that names two"
            + " keys.")
    private Boolean sharded;
}
