package io.redtier.operator.usage;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.redtier.crds.usage.ClusterUsageStatus;
import io.redtier.operator.status.StatusCondition;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Holds the latest estimates of each RedisCluster and ExternalRedis. Sampling runs in the background, and reconcilers
 * take the estimates from here for the statuses that they write anyway. Thread-safe.
 */
@ApplicationScoped
public class LatestUsage {

    private final Map<String, ClusterUsage> byUid = new ConcurrentHashMap<>();

    /** Null until it is known which Redises are sampled. */
    private volatile Set<String> sampled;

    /**
     * The part of a status that describes usage.
     *
     * @param status null if there is nothing to show
     */
    public record Report(ClusterUsageStatus status, Optional<StatusCondition> condition) {}

    /** Records which Redises are sampled, and drops the estimates of all others. */
    public void retain(Set<String> uids) {
        sampled = Set.copyOf(uids);
        byUid.keySet().retainAll(uids);
    }

    /** Forgets everything, because another operator may be the leader from now on. */
    public void clear() {
        sampled = null;
        byUid.clear();
    }

    public void put(HasMetadata cluster, ClusterUsage usage) {
        byUid.put(cluster.getMetadata().getUid(), usage);
    }

    public Optional<ClusterUsage> get(HasMetadata cluster) {
        return Optional.ofNullable(cluster.getMetadata().getUid()).map(byUid::get);
    }

    /** Returns whether a Redis is known not to be sampled, so that earlier estimates should be removed. */
    public boolean isExcluded(HasMetadata cluster) {
        Set<String> known = sampled;
        return known != null
                && !known.contains(String.valueOf(cluster.getMetadata().getUid()));
    }

    /**
     * Returns what the status of a Redis should say.
     *
     * @param budgets in bytes, by namespace
     * @param before what the status says now; may be null
     */
    public Report report(HasMetadata cluster, Map<String, Long> budgets, ClusterUsageStatus before, Instant now) {
        if (isExcluded(cluster)) {
            return new Report(null, Optional.empty());
        }
        Optional<ClusterUsage> usage = get(cluster);
        ClusterUsageStatus status = usage.isPresent()
                ? ClusterUsageStatuses.of(usage.get(), budgets, before, now)
                : ClusterUsageStatuses.withoutEstimates(budgets, before, now);
        return new Report(status, Budgets.condition(status));
    }
}
