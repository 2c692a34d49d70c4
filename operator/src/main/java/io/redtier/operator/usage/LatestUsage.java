package io.redtier.operator.usage;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.redtier.crds.conditions.StatusCondition;
import io.redtier.crds.usage.ClusterUsageStatus;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Holds the latest estimates of each RedisCluster and ExternalRedis. Sampling runs in the background, and reconcilers
 * take the estimates from here for the statuses that they write anyway. Thread-safe.
 */
@ApplicationScoped
public class LatestUsage {

    private static final Duration MIN_OLD_AFTER = Duration.ofMinutes(3);

    /** A sample is old when so many passes are overdue. */
    private static final int MISSED_PASSES = 3;

    private final Map<String, ClusterUsage> byUid = new ConcurrentHashMap<>();
    private final Map<String, SampleAge> ages = new ConcurrentHashMap<>();
    private volatile Map<String, EvictionReport> evictions = Map.of();
    private volatile Duration oldAfter = MIN_OLD_AFTER;

    /** Null until it is known which Redises are sampled. */
    private volatile Set<String> sampled;

    /**
     * The part of a status that describes usage.
     *
     * @param status null if there is nothing to show
     */
    public record Report(ClusterUsageStatus status, Optional<StatusCondition> condition) {}

    /** Sets the longest pause between two passes over the keys of a Redis. */
    public void expectEvery(Duration pause) {
        oldAfter = Collections.max(List.of(MIN_OLD_AFTER, pause.multipliedBy(MISSED_PASSES)));
    }

    /** Records which Redises are sampled, and drops the estimates of all others. */
    public void retain(Set<String> uids) {
        sampled = Set.copyOf(uids);
        byUid.keySet().retainAll(uids);
        ages.keySet().retainAll(uids);
    }

    /** Forgets everything, because another operator may be the leader from now on. */
    public void clear() {
        sampled = null;
        byUid.clear();
        ages.clear();
    }

    public void put(HasMetadata cluster, ClusterUsage usage) {
        byUid.put(cluster.getMetadata().getUid(), usage);
        update(cluster, usage.sampledAt(), age -> age.after(usage));
    }

    /** Records why a round of sampling has failed. */
    public void failed(HasMetadata cluster, String cause, Instant now) {
        update(cluster, now, age -> age.failed(cause));
    }

    private SampleAge update(HasMetadata cluster, Instant now, UnaryOperator<SampleAge> change) {
        return ages.compute(
                String.valueOf(cluster.getMetadata().getUid()),
                (uid, age) -> change.apply(age == null ? SampleAge.startingAt(now) : age));
    }

    /** Replaces the reports of eviction, which are listed by the UIDs of their RedisClusters. */
    public void setEvictions(Map<String, EvictionReport> reports) {
        evictions = Map.copyOf(reports);
    }

    public EvictionReport eviction(HasMetadata cluster) {
        return evictions.getOrDefault(String.valueOf(cluster.getMetadata().getUid()), EvictionReport.NONE);
    }

    /** Returns the estimates, with the advice of eviction first. */
    public Optional<ClusterUsage> get(HasMetadata cluster) {
        return Optional.ofNullable(cluster.getMetadata().getUid())
                .map(byUid::get)
                .map(usage ->
                        usage.withAdvice(Stream.concat(eviction(cluster).advice().stream(), usage.advice().stream())
                                .toList()));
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
        Instant oldBefore = now.minus(oldAfter);
        // A server that rejects the scan is asked rarely, and that result stays valid meanwhile.
        Optional<ClusterUsage> usage = get(cluster)
                .filter(known -> known.detail() == ClusterUsage.Detail.NOTHING
                        || !known.sampledAt().isBefore(oldBefore));
        ClusterUsageStatus decided = usage.isPresent()
                ? ClusterUsageStatuses.of(usage.get(), budgets, before, now)
                : ClusterUsageStatuses.withoutEstimates(budgets, before, now);
        ClusterUsageStatus status =
                update(cluster, now, UnaryOperator.identity()).applyTo(decided, before, usage, oldBefore, now);
        return new Report(status, Budgets.condition(status));
    }
}
