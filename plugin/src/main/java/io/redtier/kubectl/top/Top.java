package io.redtier.kubectl.top;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;

/**
 * The result of {@code kubectl redtier top}. A number is null where it is unknown, and a Redis is named
 * {@code namespace/name}.
 *
 * @param notes exceeded budgets, advice, and why estimates are missing
 */
public record Top(
        List<Owner> owners,
        List<BigKey> biggestKeys,
        List<HotKey> hottestKeys,
        List<Share> shares,
        List<String> notes) {

    /** A cache, lock, queue or limit. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Owner(
            String namespace,
            String policy,
            String kind,
            String name,
            String redis,
            Long memoryBytes,
            Long keys,
            Long keysWithoutTtl,
            Long operationsPerMinute,
            Long hitRatePercent,
            Long evictedPerMinute,
            Long skippedPerMinute) {}

    /** One of the biggest keys of a policy. */
    public record BigKey(String key, long memoryBytes, String namespace, String policy) {}

    /** One of the most frequently read keys of a cache. */
    public record HotKey(String key, long readsPerMinute, String cache, String namespace, String policy) {}

    /**
     * A part of the memory of one Redis.
     *
     * @param of a namespace, or a description in parentheses
     * @param limitBytes the budget of the namespace, or the memory limit of the Redis
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Share(String redis, String of, Long memoryBytes, Long keys, Long limitBytes, boolean overBudget) {}

    public boolean isEmpty() {
        return owners.isEmpty() && shares.isEmpty() && notes.isEmpty();
    }
}
