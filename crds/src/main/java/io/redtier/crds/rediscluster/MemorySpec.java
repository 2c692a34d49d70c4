package io.redtier.crds.rediscluster;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.crdv2.generator.v1.SchemaCustomizer;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import io.fabric8.kubernetes.api.model.Quantity;
import io.redtier.crds.MapLists;
import io.redtier.crds.MemoryReserve;
import io.redtier.crds.Sizes;
import java.util.List;
import java.util.Optional;
import lombok.Data;

/** How much memory Redis may use, and what it does then. Every property is explained, with unit and default, by its description. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@ValidationRule(
        value = "!has(self.maxMemory) || !has(self.maxMemoryPercentOfLimit)",
        message = "maxMemory and maxMemoryPercentOfLimit both set the size; remove one of them")
@SchemaCustomizer(value = MapLists.class, input = "budgets[namespace]")
@Data
public class MemorySpec {

    private static final int DEFAULT_PERCENT_OF_LIMIT = 40;

    @JsonPropertyDescription(
            "Memory that Redis can use for data (maxmemory), such as 512Mi or 2Gi. Required without resources.limits.memory."
                    + " Default: maxMemoryPercentOfLimit of that limit.")
    @ValidationRule(value = Sizes.AT_LEAST_1MI, message = Sizes.AT_LEAST_1MI_MESSAGE)
    private Quantity maxMemory;

    // No default in the schema, because the field is not allowed together with maxMemory. Read it with percentOfLimit.
    @JsonPropertyDescription(
            "Memory that Redis can use for data, as a percentage of resources.limits.memory. Leave room for buffers "
                    + "and forks: 40 is recommended with persistence, replicas or backups, and 75 without. Default: 40, unless maxMemory is set.")
    @Min(1)
    @Max(95)
    private Integer maxMemoryPercentOfLimit;

    // No default in the schema, because it depends on persistence.mode. Read it with EvictionPolicy.of.
    @JsonPropertyDescription(
            "The eviction policy (maxmemory-policy) that Redis applies at the memory limit. Locks, queues and"
                    + " write-behind caches require noeviction. Default: noeviction if persistence.mode is AppendOnly,"
                    + " and otherwise allkeys-lru.")
    private EvictionPolicy policy;

    @JsonPropertyDescription(
            "Whether the operator deletes cached values before the reserve is reached, purged and least recently used"
                    + " values first. The operator never deletes locks, counters, jobs or other data. If true, explicit puts also"
                    + " obey the reserve. Requires the policy noeviction. Default: false.")
    private Boolean evictCachedValues;

    @JsonPropertyDescription(
            "Percentage of maxmemory that caches leave free for locks, rate limits and jobs if the policy is"
                    + " noeviction. 0 turns the reserve off. Explicit puts obey the reserve only if this field is set, or"
                    + " evictCachedValues is true. Default: 10.")
    @Min(0)
    @Max(MemoryReserve.MAX_PERCENT)
    private Integer reservePercent;

    @JsonPropertyDescription(
            "Memory budgets of the namespaces whose policies use this RedisCluster. While a namespace exceeds its budget, its caches store no new values; its locks, limits and queues continue. A budget is a soft limit. Default: none.")
    @Size(max = 256)
    private List<NamespaceBudget> budgets;

    /** Returns the percentage of the memory limit that Redis gets; empty if {@code maxMemory} sets the size. */
    public Optional<Integer> percentOfLimit() {
        return maxMemory == null && maxMemoryPercentOfLimit == null
                ? Optional.of(DEFAULT_PERCENT_OF_LIMIT)
                : Optional.ofNullable(maxMemoryPercentOfLimit);
    }
}
