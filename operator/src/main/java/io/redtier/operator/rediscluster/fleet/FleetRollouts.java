package io.redtier.operator.rediscluster.fleet;

import io.redtier.crds.conditions.FeatureConditions.FleetRolloutPending;
import io.redtier.crds.conditions.Reason;
import io.redtier.crds.conditions.StatusCondition;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.rediscluster.RedisClusterStatus;
import io.redtier.crds.rediscluster.RolloutHaltStatus;
import io.redtier.operator.OperatorConfig;
import io.redtier.operator.rediscluster.memory.ClusterMemory;
import io.redtier.operator.rediscluster.memory.ClusterMemory.Slot;
import io.redtier.operator.rediscluster.model.ClusterSpec;
import io.redtier.runtime.protocol.Sha256;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.eclipse.microprofile.config.inject.ConfigProperty;

/**
 * Hands out the places for rolling updates that the operator causes, and halts these updates after a failure.
 *
 * <p>The statuses are the durable record, and memory covers the time until the cache shows them. A place counts as taken
 * if either says so, and may be used only if both do. A new leader therefore knows every place in use. Thread-safe.
 */
@Singleton
public final class FleetRollouts {

    /**
     * The state of one RedisCluster.
     *
     * @param reason of the condition; empty if the operator has no change for it
     * @param failed the RedisCluster that has halted the fleet. All members repeat it, so the halt survives its deletion
     */
    private record Entry(Optional<Reason> reason, Optional<String> failed) {

        static final Entry NONE = new Entry(Optional.empty(), Optional.empty());

        boolean is(Reason other) {
            return reason.equals(Optional.of(other));
        }

        boolean hasPlace() {
            return is(FleetRolloutPending.ROLLING_OUT);
        }
    }

    private final Slot<Entry> entries;
    private final int limit;
    private final String haltId;

    @Inject
    FleetRollouts(
            ClusterMemory memory,
            OperatorConfig config,
            @ConfigProperty(name = "quarkus.application.version") String version) {
        this(memory, config.rollouts().maxConcurrent(), haltId(config, version));
    }

    /** Creates an instance that ignores the halts with another ID than {@code haltId}. */
    public FleetRollouts(ClusterMemory memory, int limit, String haltId) {
        if (limit < 1) {
            throw new IllegalArgumentException("REDTIER_ROLLOUTS_MAX_CONCURRENT is " + limit + "; set it to 1 or more");
        }
        this.entries = memory.slot();
        this.limit = limit;
        this.haltId = haltId;
    }

    /** An administrator continues by changing one of these values. The prefix keeps YAML from reading a number. */
    private static String haltId(OperatorConfig config, String version) {
        List<String> settings = List.of(
                version,
                config.rediscluster().imageRepository(),
                config.rediscluster().valkeyImageRepository(),
                String.join(",", config.rediscluster().imagePullSecrets().orElse(List.of())),
                config.rollouts().continueAfter().orElse(""));
        return "halt-" + Sha256.hex(String.join(" ", settings), 4);
    }

    /**
     * Returns whether the RedisCluster may replace working pods for the operator's change.
     *
     * @param fleet lists all RedisClusters from the cache
     */
    public synchronized boolean mayRoll(RedisCluster cluster, Supplier<Stream<RedisCluster>> fleet) {
        Entry stored = stored(cluster);
        if (stored.hasPlace() && entries.get(uid(cluster)) == null) {
            // The place may have been given away while the namespace was not watched, or the limit may be lower now.
            long confirmed = others(cluster, fleet)
                    .filter(other ->
                            entries.getOrDefault(uid(other), Entry.NONE).hasPlace())
                    .count();
            entries.put(
                    uid(cluster),
                    confirmed < limit ? stored : new Entry(Optional.of(FleetRolloutPending.QUEUED), stored.failed()));
        }
        return stored.hasPlace() && latest(cluster).hasPlace();
    }

    /** Takes, keeps or frees the place of a RedisCluster. */
    public synchronized void update(RedisCluster cluster, Demand demand, Supplier<Stream<RedisCluster>> fleet) {
        Entry before = latest(cluster);
        Entry next = demand == Demand.NONE
                ? Entry.NONE
                : next(cluster, demand, others(cluster, fleet).toList());
        entries.put(uid(cluster), next);
        if (before.hasPlace() && next.is(FleetRolloutPending.FAILED)) {
            others(cluster, fleet)
                    .forEach(other -> entries.compute(
                            uid(other),
                            (uid, entry) -> entry == null || entry.reason().isEmpty()
                                    ? entry
                                    : new Entry(entry.reason(), next.failed())));
        }
    }

    /** Takes a place for an automatic minor upgrade, or returns why the upgrade must wait. */
    public synchronized Optional<String> beginUpgrade(RedisCluster cluster, Supplier<Stream<RedisCluster>> fleet) {
        if (latest(cluster).reason().isPresent()) {
            return Optional.of("another change by the operator comes first; see the condition FleetRolloutPending");
        }
        Entry next = next(cluster, Demand.READY, others(cluster, fleet).toList());
        if (!next.hasPlace()) {
            return Optional.of(describe(next));
        }
        entries.put(uid(cluster), next);
        return Optional.empty();
    }

    private Entry next(RedisCluster cluster, Demand demand, List<RedisCluster> others) {
        Entry before = latest(cluster);
        Optional<String> failed = before.failed().or(() -> others.stream()
                .flatMap(other -> latest(other).failed().stream())
                .findFirst());
        Reason reason;
        if (before.hasPlace() && (demand == Demand.ROLLED_BACK || demand == Demand.STALLED)) {
            reason = FleetRolloutPending.FAILED;
            failed = failed.or(() -> Optional.of(cluster.getMetadata().getNamespace() + "/"
                    + cluster.getMetadata().getName()));
        } else if (demand == Demand.ROLLED_BACK
                || (demand == Demand.STALLED && before.is(FleetRolloutPending.FAILED))) {
            reason = FleetRolloutPending.FAILED;
        } else if (before.hasPlace() && demand != Demand.BLOCKED) {
            reason = FleetRolloutPending.ROLLING_OUT;
        } else if (failed.isPresent()) {
            reason = FleetRolloutPending.HALTED;
        } else if (demand != Demand.READY) {
            reason = demand == Demand.BLOCKED ? FleetRolloutPending.POSTPONED : FleetRolloutPending.WAITING_FOR_HEALTH;
        } else {
            long taken = others.stream()
                    .filter(other -> latest(other).hasPlace() || stored(other).hasPlace())
                    .count();
            reason = taken < limit ? FleetRolloutPending.ROLLING_OUT : FleetRolloutPending.QUEUED;
        }
        return new Entry(Optional.of(reason), failed);
    }

    /** Returns the condition to store; empty if the operator has no change for the RedisCluster. */
    public Optional<StatusCondition> condition(RedisCluster cluster) {
        Entry entry = latest(cluster);
        return entry.reason().map(reason -> reason.with(describe(entry)));
    }

    /** Returns the value to store as {@code status.rolloutHalt}. */
    public Optional<RolloutHaltStatus> halt(RedisCluster cluster) {
        return latest(cluster).failed().map(failed -> {
            RolloutHaltStatus status = new RolloutHaltStatus();
            status.setId(haltId);
            status.setFailedCluster(failed);
            return status;
        });
    }

    /** Names no holder of a place, because each change of holders would rewrite the status of all that wait. */
    private String describe(Entry entry) {
        if (entry.hasPlace()) {
            return "rolling out a pod template that the operator has changed";
        }
        if (entry.is(FleetRolloutPending.FAILED)) {
            return "the rollout of a pod template that the operator has changed failed; see the conditions"
                    + " ConfigurationApplied and Degraded, and tell the operator's administrator";
        }
        if (entry.failed().isPresent()) {
            return "the operator's rollouts are halted, because RedisCluster "
                    + entry.failed().get()
                    + " failed. Correct the operator, or set the chart value rollouts.continueAfter=" + haltId;
        }
        if (entry.is(FleetRolloutPending.QUEUED)) {
            return "the operator's new pod template waits for other RedisClusters; at most " + limit
                    + " roll at a time (chart value rollouts.maxConcurrent)";
        }
        return entry.is(FleetRolloutPending.POSTPONED)
                ? "the operator's new pod template is postponed; see the condition ConfigurationApplied"
                : "the operator's new pod template waits until this RedisCluster is healthy; see the condition Degraded";
    }

    private Entry latest(RedisCluster cluster) {
        return Objects.requireNonNullElseGet(entries.get(uid(cluster)), () -> stored(cluster));
    }

    private Entry stored(RedisCluster cluster) {
        return new Entry(
                FleetRolloutPending.TYPE
                        .findIn(ClusterSpec.conditions(cluster))
                        .flatMap(condition -> FleetRolloutPending.TYPE.reason(condition.getReason())),
                Optional.ofNullable(cluster.getStatus())
                        .map(RedisClusterStatus::getRolloutHalt)
                        .filter(halt -> haltId.equals(halt.getId()))
                        .map(RolloutHaltStatus::getFailedCluster));
    }

    private static Stream<RedisCluster> others(RedisCluster cluster, Supplier<Stream<RedisCluster>> fleet) {
        return fleet.get().filter(other -> !uid(other).equals(uid(cluster)) && !other.isMarkedForDeletion());
    }

    private static String uid(RedisCluster cluster) {
        return cluster.getMetadata().getUid();
    }
}
