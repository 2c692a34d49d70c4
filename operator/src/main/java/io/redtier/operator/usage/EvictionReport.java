package io.redtier.operator.usage;

import io.redtier.crds.usage.UsageAdvice;
import java.util.List;
import java.util.Map;

/**
 * What statuses show of the eviction on one RedisCluster.
 *
 * @param evictedValues by cache, in about the last minute
 * @param advice what is kept, and why
 */
public record EvictionReport(Map<Owner, Long> evictedValues, List<UsageAdvice> advice) {

    public static final EvictionReport NONE = new EvictionReport(Map.of(), List.of());
}
