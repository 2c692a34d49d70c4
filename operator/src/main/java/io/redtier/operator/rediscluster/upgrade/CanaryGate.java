package io.redtier.operator.rediscluster.upgrade;

import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.rediscluster.UpdatePhase;
import io.redtier.crds.rediscluster.UpdateStatus;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Lets one RedisCluster have a version first, and no other one before that has gone well. Thread-safe. */
public final class CanaryGate {

    /** By version, the UID of who begins. The statuses say the same a moment later. */
    private final Map<String, String> beginning = new ConcurrentHashMap<>();

    /** By version, who could not work with it and why: also when that RedisCluster is gone, or has another version by now. */
    private final Map<String, String> refused = new ConcurrentHashMap<>();

    /** Forgets the {@link VersionCatalogue#release releases} that the catalogue does not name any more. */
    public void keepOnly(Collection<String> versions) {
        refused.keySet().retainAll(versions);
    }

    /** Why {@code cluster} may not have {@code version} yet; empty if it may begin now, which it is then taken to do. */
    public Optional<String> begin(RedisCluster cluster, String version, Collection<RedisCluster> all) {
        return beginRelease(cluster, VersionCatalogue.release(cluster.getSpec().getServer(), version), all);
    }

    /** Also asks {@code start} for an obstacle. A RedisCluster that cannot start does not become the canary. */
    public Optional<String> begin(
            RedisCluster cluster, String version, Collection<RedisCluster> all, Supplier<Optional<String>> start) {
        Optional<String> obstacle = begin(cluster, version, all).or(start);
        if (obstacle.isPresent()) {
            beginning.values().removeIf(uid -> isOne(cluster, uid));
        }
        return obstacle;
    }

    private Optional<String> beginRelease(RedisCluster cluster, String version, Collection<RedisCluster> all) {
        with(UpdatePhase.TakenBack, update -> version.equals(release(update, update.getRefused())), all)
                .ifPresent(other -> refused.put(
                        version,
                        name(other) + " failed with this version: "
                                + other.getStatus().getUpdate().getFailure()));
        if (refused.containsKey(version)) {
            return Optional.of(refused.get(version));
        }
        if (with(UpdatePhase.Done, update -> version.equals(release(update, update.getVersion())), all)
                .isPresent()) {
            beginning.remove(version);
            return Optional.empty();
        }
        Optional<RedisCluster> updating =
                with(UpdatePhase.Updating, update -> version.equals(release(update, update.getVersion())), all);
        updating.ifPresent(other -> beginning.remove(version));
        String uid = cluster.getMetadata().getUid();
        String first = updating.map(other -> other.getMetadata().getUid())
                .orElseGet(() -> beginning.compute(
                        version,
                        (key, one) -> one == null || all.stream().noneMatch(other -> isOne(other, one)) ? uid : one));
        return first.equals(uid)
                ? Optional.empty()
                : Optional.of(all.stream()
                                .filter(other -> isOne(other, first))
                                .findFirst()
                                .map(CanaryGate::name)
                                .orElse("another RedisCluster")
                        + " is upgraded first, as the canary");
    }

    private static String release(UpdateStatus update, String version) {
        return VersionCatalogue.release(update.getServer(), version);
    }

    private static boolean isOne(RedisCluster cluster, String uid) {
        return uid.equals(cluster.getMetadata().getUid());
    }

    private static Optional<RedisCluster> with(
            UpdatePhase phase, Predicate<UpdateStatus> which, Collection<RedisCluster> all) {
        return all.stream()
                .filter(cluster ->
                        cluster.getStatus() != null && cluster.getStatus().getUpdate() != null)
                .filter(cluster -> cluster.getStatus().getUpdate().getPhase() == phase
                        && which.test(cluster.getStatus().getUpdate()))
                .findFirst();
    }

    private static String name(RedisCluster cluster) {
        return cluster.getMetadata().getNamespace() + "/"
                + cluster.getMetadata().getName();
    }
}
