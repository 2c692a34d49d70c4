package io.redtier.compiler.rules;

import io.redtier.compiler.rules.Policy.ClusterUse;
import io.redtier.compiler.rules.Policy.ClusterUse.Purpose;
import io.redtier.crds.conditions.PolicyConditions.Accepted;
import io.redtier.runtime.document.CacheEntry;
import io.redtier.runtime.document.LimitEntry;
import io.redtier.runtime.document.LockEntry;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Checks a policy against what its Redis does not report, and the commands that it lacks. Pure. */
final class ServerRequirements {

    private ServerRequirements() {}

    /** Rejects a new entry that needs an unknown property, and a new or changed lock that needs a missing command. */
    static Optional<Acceptance> rejection(Policy policy, WorkloadInputs inputs) {
        for (ClusterUse use : policy.uses()) {
            List<String> unknown = unknown(use, inputs);
            if (!unknown.isEmpty() && !isInEffect(use, inputs.publishedPart(policy.id()))) {
                return Optional.of(Acceptance.rejected(Accepted.UNSAFE_EVICTION, unknown.get(0)));
            }
        }
        Map<String, LockEntry> changed = new TreeMap<>(policy.part().locks());
        Map<String, LockEntry> published = inputs.publishedPart(policy.id()).locks();
        changed.entrySet().removeIf(lock -> waitsAsBefore(lock.getValue(), published.get(lock.getKey())));
        return withoutWait(changed, inputs).stream()
                .findFirst()
                .map(problem -> Acceptance.rejected(Accepted.INVALID, problem));
    }

    /** Returns the warnings for an accepted policy. */
    static List<String> warnings(Policy policy, WorkloadInputs inputs) {
        List<String> warnings = new ArrayList<>();
        policy.uses().forEach(use -> warnings.addAll(unknown(use, inputs)));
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

    private static List<String> unknown(ClusterUse use, WorkloadInputs inputs) {
        ClusterFacts cluster = inputs.clusters().get(use.cluster());
        boolean needsDurability = use.purpose() == Purpose.QUEUE || use.purpose() == Purpose.WRITE_BEHIND;
        String subject = use.field() + ": " + use.cluster().described();
        List<String> unknown = new ArrayList<>();
        if ((needsDurability || use.purpose() == Purpose.LOCK || use.purpose() == Purpose.ONLY_COPY)
                && cluster.server().evictionPolicy() == null) {
            unknown.add(subject + " does not report its eviction policy and may evict this entry's keys; if it never"
                    + " evicts keys, set its spec.declared.evictionPolicy to noeviction, or else use another Redis");
        }
        if (needsDurability && cluster.server().durable() == null) {
            unknown.add(subject + " does not report whether it keeps its data when it restarts; if it does, set its"
                    + " spec.declared.durable to true, or else use another Redis");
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
