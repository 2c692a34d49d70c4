package io.redtier.compiler.rules;

import io.redtier.compiler.rules.Acceptance.Problem;
import io.redtier.compiler.rules.Policy.ClusterUse;
import io.redtier.crds.conditions.Listing;
import io.redtier.crds.conditions.PolicyConditions.Accepted;
import io.redtier.runtime.document.CacheEntry;
import io.redtier.runtime.document.LimitEntry;
import io.redtier.runtime.document.LockEntry;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Checks a policy against what its Redis does not report, and the commands that it lacks. Pure. */
final class ServerRequirements {

    private ServerRequirements() {}

    /** Returns the new entries on this Redis that need an unknown property, and the new or changed locks that need a missing command. */
    static List<Problem> problems(Policy policy, ClusterFacts cluster, WorkloadInputs inputs) {
        PolicyPart published = inputs.publishedPart(policy.id());
        Map<Problem, List<String>> fields = new LinkedHashMap<>();
        for (ClusterUse use : policy.uses()) {
            if (use.cluster().equals(cluster.id()) && !SafeKeeping.isUnreachable(cluster)) {
                unknown(use, cluster).stream()
                        .filter(problem -> !isInEffect(use, published))
                        .forEach(problem -> fields.computeIfAbsent(problem, any -> new ArrayList<>())
                                .add(use.field()));
            }
        }
        List<Problem> problems = new ArrayList<>();
        fields.forEach((problem, names) ->
                problems.add(new Problem(problem.reason(), Listing.names(names) + ": " + problem.message())));
        Map<String, LockEntry> changed = new TreeMap<>(policy.part().locks());
        changed.entrySet()
                .removeIf(lock -> !lock.getValue().cluster().equals(cluster.id().text())
                        || waitsAsBefore(lock.getValue(), published.locks().get(lock.getKey())));
        withoutWait(changed, inputs).forEach(message -> problems.add(new Problem(Accepted.INVALID, message)));
        return problems;
    }

    /** Returns the warnings for an accepted policy. */
    static List<String> warnings(Policy policy, WorkloadInputs inputs) {
        List<String> warnings = new ArrayList<>();
        policy.uses().forEach(use -> unknown(use, inputs.clusters().get(use.cluster()))
                .forEach(problem -> warnings.add(use.field() + ": " + problem.message())));
        warnings.addAll(QuotaRisks.warnings(policy, inputs.clusters()));
        warnings.addAll(withoutWait(policy.part().locks(), inputs));
        new TreeMap<>(policy.part().caches()).forEach((name, cache) -> {
            ClusterFacts cluster = inputs.clusters().get(ClusterId.parse(cache.cluster()));
            if (cache.readFrom() == CacheEntry.ReadFrom.PreferReplica
                    && cluster.server().missingCommands().contains("ROLE")) {
                warnings.add("spec.caches." + name + ".readFrom: "
                        + cluster.id().described()
                        + " does not have the ROLE command, so all reads go to the primary; remove readFrom");
            }
        });
        return warnings;
    }

    private static boolean waitsAsBefore(LockEntry lock, LockEntry published) {
        return published != null
                && published.cluster().equals(lock.cluster())
                && published.minReplicasAcked() == lock.minReplicasAcked();
    }

    private static List<String> withoutWait(Map<String, LockEntry> locks, WorkloadInputs inputs) {
        List<String> problems = new ArrayList<>();
        new TreeMap<>(locks).forEach((name, lock) -> {
            ClusterFacts cluster = inputs.clusters().get(ClusterId.parse(lock.cluster()));
            if (lock.minReplicasAcked() > 0
                    && cluster.server().missingCommands().contains("WAIT")) {
                problems.add("spec.locks." + name + ".minReplicasAcked: "
                        + cluster.id().described()
                        + " does not have the WAIT command, so the lock could never be acquired; set it to 0");
            }
        });
        return problems;
    }

    /** Returns the unknown properties that an entry needs. The messages lack the entry's field. */
    private static List<Problem> unknown(ClusterUse use, ClusterFacts cluster) {
        String subject = cluster.id().described();
        List<Problem> unknown = new ArrayList<>();
        if (SafeKeeping.needsNoEviction(use) && cluster.server().evictionPolicy() == null) {
            unknown.add(
                    new Problem(
                            Accepted.UNSAFE_EVICTION,
                            subject
                                    + " does not report its eviction policy and may evict this entry's keys; if it never"
                                    + " evicts keys, set its spec.declared.evictionPolicy to noeviction, or else use another Redis"));
        }
        if (SafeKeeping.needsPersistence(use) && cluster.server().durable() == null) {
            unknown.add(new Problem(
                    Accepted.PERSISTENCE_REQUIRED,
                    subject + " does not report whether it keeps its data when it restarts; if it does, set its"
                            + " spec.declared.durable to true, or else use another Redis"));
        }
        return unknown;
    }

    /** Whether the published document has this entry, on the same Redis and for the same purpose. */
    private static boolean isInEffect(ClusterUse use, PolicyPart published) {
        String name = use.field().split("\\.", 3)[2];
        Optional<String> cluster =
                switch (use.purpose()) {
                    case LOCK ->
                        Optional.ofNullable(published.locks().get(name)).map(LockEntry::cluster);
                    case QUEUE ->
                        Optional.ofNullable(published.queues().get(name)).map(queue -> queue.cluster());
                    case WRITE_BEHIND ->
                        Optional.ofNullable(published.caches().get(name))
                                .filter(cache -> cache.strategy() == CacheEntry.Strategy.WriteBehind)
                                .map(CacheEntry::cluster);
                    case ONLY_COPY ->
                        Optional.ofNullable(published.caches().get(name))
                                .filter(CacheEntry::holdsOnlyCopy)
                                .map(CacheEntry::cluster);
                    case DEFAULT, PREFIX, CACHE, LIMIT -> Optional.empty();
                };
        return cluster.filter(use.cluster().text()::equals).isPresent();
    }

    static boolean isQuota(LimitEntry limit) {
        return limit != null && limit.calendar() != null;
    }
}
