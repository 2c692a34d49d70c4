package io.redtier.crds.usage;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import java.util.List;
import lombok.Data;

/** The memory that a policy uses on one Redis. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@Data
public class PolicyUsageStatus {

    @JsonPropertyDescription(
            "The RedisCluster as namespace/name, or the ExternalRedis as namespace/externalredis.name.")
    @Required
    private String cluster;

    @JsonPropertyDescription("Estimated number of keys.")
    private Long keys;

    @JsonPropertyDescription(
            "Estimated memory of the keys, in bytes. Absent if the server does not allow MEMORY USAGE.")
    private Long memoryBytes;

    @JsonPropertyDescription("The caches, locks, queues and limits that have keys, largest first.")
    private List<PartUsage> parts;

    @JsonPropertyDescription("Up to five of the biggest keys of a CachePolicy. Omitted with reportTopKeys: false.")
    private List<BigKey> biggestKeys;

    @JsonPropertyDescription(
            "Which caches of this policy to shorten or shrink. Present while a primary uses more than 90% of maxmemory.")
    private List<UsageAdvice> advice;

    @JsonPropertyDescription(
            "Time of the sample that these estimates come from (RFC 3339). They are updated only when they change noticeably.")
    private String lastSampled;
}
