package io.redtier.crds.usage;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.util.List;
import lombok.Data;

/** Who uses the memory of a RedisCluster or an ExternalRedis. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@Data
public class ClusterUsageStatus {

    @JsonPropertyDescription("Memory that the primaries use, in bytes, including buffers and other overhead.")
    private Long usedBytes;

    @JsonPropertyDescription("Sum of maxmemory of the primaries, in bytes. Absent if there is no limit.")
    private Long maxBytes;

    @JsonPropertyDescription("The 50 namespaces that use the most memory, and all namespaces that have a budget.")
    private List<NamespaceUsage> namespaces;

    @JsonPropertyDescription("Keys that belong to no policy.")
    private KeyUsage unowned;

    @JsonPropertyDescription("Keys that have no TTL, whether or not they belong to a policy.")
    private KeyUsage withoutTtl;

    @JsonPropertyDescription("How to free memory. Present while a primary uses more than 90% of maxmemory.")
    private List<UsageAdvice> advice;

    @JsonPropertyDescription(
            "Why estimates are missing, for example because the server does not allow SCAN or MEMORY USAGE.")
    private String problem;

    @JsonPropertyDescription(
            "Time of the sample that these estimates come from (RFC 3339). They are updated only when they change noticeably.")
    private String lastSampled;
}
