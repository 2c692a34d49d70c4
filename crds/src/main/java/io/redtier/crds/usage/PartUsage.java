package io.redtier.crds.usage;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import lombok.Data;

/** The keys of one cache, lock, queue or limit. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@Data
public class PartUsage {

    @JsonPropertyDescription(
            "Cache, WriteBehind (pending changes of a cache), Lock, Queue, Limit, or Other (any other key with the prefix of the policy).")
    @Required
    private String kind;

    @JsonPropertyDescription("Name of the cache, lock, queue or limit. Absent for Other.")
    private String name;

    @JsonPropertyDescription("Estimated number of keys.")
    private Long keys;

    @JsonPropertyDescription(
            "Estimated memory of the keys, in bytes. Absent if the server does not allow MEMORY USAGE.")
    private Long memoryBytes;

    @JsonPropertyDescription("Estimated number of keys that have no TTL.")
    private Long keysWithoutTtl;

    @JsonPropertyDescription(
            "Number of values of a cache that the operator evicted in about the last minute, with memory.evictCachedValues"
                    + " of the RedisCluster.")
    private Long evictedValues;
}
