package io.redtier.compiler.rules;

import io.redtier.compiler.rules.Acceptance.Problem;
import io.redtier.crds.conditions.Listing;
import io.redtier.crds.conditions.PolicyConditions.Accepted;
import io.redtier.runtime.document.CacheEntry;
import io.redtier.runtime.document.LimitEntry;
import io.redtier.runtime.document.LockEntry;
import io.redtier.runtime.document.QueueEntry;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Checks a policy against the commands that the scripts of its Redis cannot call. Pure. */
final class ScriptRequirements {

    private ScriptRequirements() {}

    /** Rejects the entries that newly need TIME. Entries that are in effect stay, and get a warning. */
    static List<Problem> problems(Policy policy, ClusterFacts cluster, WorkloadInputs inputs) {
        if (!lacks(cluster, "TIME")) {
            return List.of();
        }
        List<String> added = new ArrayList<>(needingTime(policy.part(), cluster));
        added.removeAll(needingTime(inputs.publishedPart(policy.id()), cluster));
        return added.isEmpty()
                ? List.of()
                : List.of(new Problem(Accepted.COMMAND_MISSING, withoutTime(added, cluster)));
    }

    /** Returns the warnings for an accepted policy. */
    static List<String> warnings(Policy policy, ClusterFacts cluster) {
        List<String> warnings = new ArrayList<>();
        PolicyPart part = policy.part();
        if (lacks(cluster, "TIME")) {
            List<String> broken = needingTime(part, cluster);
            if (!broken.isEmpty()) {
                warnings.add(withoutTime(broken, cluster));
            }
            warnings.add(
                    cluster.id().described() + " does not allow TIME in scripts, so a cache there cannot be purged,"
                            + " and instances cannot report to it");
        }
        if (lacks(cluster, "INFO") && !cluster.evicts() && !Objects.equals(cluster.reservePercent(), 0)) {
            List<String> caches = fields(
                            "caches", part.caches(), CacheEntry::cluster, cluster, cache -> !cache.holdsOnlyCopy())
                    .toList();
            if (!caches.isEmpty()) {
                warnings.add(Listing.names(caches) + ": " + cluster.id().described()
                        + " hides INFO from scripts, so caches leave no reserve for locks, limits and jobs; keep them on separate"
                        + " servers, or accept this with spec.memory.reservePercent: 0 in the ExternalRedis");
            }
        }
        return warnings;
    }

    private static boolean lacks(ClusterFacts cluster, String command) {
        return cluster.server().missingCommands().contains(command);
    }

    private static String withoutTime(List<String> fields, ClusterFacts cluster) {
        return Listing.names(fields) + ": " + cluster.id().described()
                + " does not allow TIME in scripts, and rate limits, queues, write-behind, tags and fencing do not work without it;"
                + " use another Redis";
    }

    private static List<String> needingTime(PolicyPart part, ClusterFacts cluster) {
        return Stream.of(
                        fields(
                                "caches",
                                part.caches(),
                                CacheEntry::cluster,
                                cluster,
                                cache -> cache.hasTags() || cache.strategy() == CacheEntry.Strategy.WriteBehind),
                        fields("locks", part.locks(), LockEntry::cluster, cluster, LockEntry::fencing),
                        fields("queues", part.queues(), QueueEntry::cluster, cluster, queue -> true),
                        fields("limits", part.limits(), LimitEntry::cluster, cluster, limit -> true))
                .flatMap(Function.identity())
                .toList();
    }

    /** Returns the fields of the selected entries on this Redis, sorted. */
    private static <T> Stream<String> fields(
            String section,
            Map<String, T> entries,
            Function<T, String> clusterOf,
            ClusterFacts cluster,
            Predicate<T> selected) {
        return entries.entrySet().stream()
                .filter(entry ->
                        clusterOf.apply(entry.getValue()).equals(cluster.id().text())
                                && selected.test(entry.getValue()))
                .map(entry -> "spec." + section + "." + entry.getKey())
                .sorted();
    }
}
