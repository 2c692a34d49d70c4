package io.redtier.compiler.rules;

import io.redtier.compiler.rules.Acceptance.Problem;
import io.redtier.compiler.rules.Policy.ClusterUse;
import io.redtier.compiler.rules.Policy.ClusterUse.Purpose;
import io.redtier.crds.ClusterKind;
import io.redtier.crds.conditions.Listing;
import io.redtier.crds.conditions.PolicyConditions.Accepted;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Finds the entries of a policy whose keys their Redis would evict, or lose in a restart. Pure. */
public final class SafeKeeping {

    /** What must not be evicted. */
    private static final Map<Purpose, String> CONTENT = Map.of(
            Purpose.LOCK, "a held lock",
            Purpose.ONLY_COPY, "the only copy of a value",
            Purpose.QUEUE, "jobs",
            Purpose.WRITE_BEHIND, "pending write-behind changes");

    private static final Set<Purpose> NEED_PERSISTENCE = Set.of(Purpose.QUEUE, Purpose.WRITE_BEHIND);

    private static final String APPEND_ONLY = "persistence: {mode: AppendOnly, size: 1Gi}";

    private SafeKeeping() {}

    /** Returns one problem for all entries on this Redis, with a remedy for all of them; none if the Redis is suitable. */
    public static List<Problem> problems(List<ClusterUse> uses, ClusterFacts cluster) {
        List<ClusterUse> kept = uses.stream()
                .filter(use -> use.cluster().equals(cluster.id()) && CONTENT.containsKey(use.purpose()))
                .toList();
        if (kept.isEmpty()) {
            return List.of();
        }
        if (isUnreachable(cluster)) {
            return List.of(new Problem(
                    Accepted.UNSAFE_EVICTION,
                    subject(kept, cluster) + " is unreachable, so it is unknown if it may evict " + content(kept)
                            + "; see its conditions"));
        }
        String evicts = " has memory policy " + cluster.server().evictionPolicy() + " and may evict " + content(kept);
        List<ClusterUse> lost = kept.stream()
                .filter(use -> needsPersistence(use)
                        && Boolean.FALSE.equals(cluster.server().durable()))
                .toList();
        if (!lost.isEmpty()) {
            String loses = " has no append-only file and loses " + content(lost) + " when it restarts";
            return List.of(new Problem(
                    Accepted.PERSISTENCE_REQUIRED,
                    (cluster.evicts()
                                    ? subject(kept, cluster) + loses + ", and" + evicts
                                    : subject(lost, cluster) + loses)
                            + "; " + persistenceRemedy(cluster)));
        }
        return cluster.evicts()
                ? List.of(new Problem(
                        Accepted.UNSAFE_EVICTION,
                        subject(kept, cluster) + evicts + "; " + EvictionAdvice.remedy(cluster.id(), "each entry")))
                : List.of();
    }

    /** Returns the shortest change after which the Redis is durable and evicts nothing. */
    private static String persistenceRemedy(ClusterFacts cluster) {
        if (cluster.id().kind() == ClusterKind.ExternalRedis) {
            return (cluster.evicts() ? "set the policy to noeviction, and " : "")
                    + "set appendonly yes there, or set its spec.declared.durable to true if it is durable in another"
                    + " way, or point the clusterRef to a durable Redis";
        }
        ClusterFacts.Settings settings = cluster.server().settings();
        String eviction = "";
        if (cluster.evicts()) {
            eviction = settings.hasEvictionPolicy()
                    ? ", and " + EvictionAdvice.NO_EVICTION
                    : ", which also ends the eviction";
        }
        return switch (settings.persistence()) {
            case AppendOnly ->
                "wait until persistence has been added, which its condition VolumesDurable shows"
                        + (cluster.evicts() ? ", and set " + EvictionAdvice.NO_EVICTION : "");
            case None -> "set " + APPEND_ONLY + " in its spec" + eviction + "; see docs/storage.md#add-persistence";
            case Snapshot ->
                "move the data to a new RedisCluster with " + APPEND_ONLY
                        + " and no memory.policy; see docs/change-mode.md";
        };
    }

    static boolean needsPersistence(ClusterUse use) {
        return NEED_PERSISTENCE.contains(use.purpose());
    }

    public static boolean needsNoEviction(ClusterUse use) {
        return CONTENT.containsKey(use.purpose());
    }

    static boolean isUnreachable(ClusterFacts cluster) {
        return cluster.server().evictionPolicy() == null && !cluster.server().observed();
    }

    private static String subject(List<ClusterUse> uses, ClusterFacts cluster) {
        return uses.stream().map(ClusterUse::field).collect(Listing.names()) + ": "
                + cluster.id().described();
    }

    private static String content(List<ClusterUse> uses) {
        return uses.stream().map(use -> CONTENT.get(use.purpose())).distinct().collect(Collectors.joining(" or "));
    }
}
