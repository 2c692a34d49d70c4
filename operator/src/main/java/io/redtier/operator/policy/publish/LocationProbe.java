package io.redtier.operator.policy.publish;

import io.redtier.compiler.moves.MovedEntries;
import io.redtier.compiler.rules.ClusterFacts;
import io.redtier.compiler.rules.ClusterId;
import io.redtier.compiler.rules.KeyClaim;
import io.redtier.compiler.rules.PolicyPart;
import io.redtier.compiler.rules.WorkloadInputs;
import io.redtier.operator.policy.redis.EndpointBackoff;
import io.redtier.operator.policy.redis.RedisDocuments;
import io.redtier.runtime.contract.InstanceReport;
import io.redtier.runtime.contract.KeySchema;
import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.document.PolicyDocument.PreviousLocation;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import redis.clients.jedis.exceptions.JedisException;

/** Reads what remains in the previous locations of one workload. For one publication. */
final class LocationProbe {
    private final ClusterEndpoints endpoints;
    private final RedisDocuments documents;
    private final QueueRedis redis;
    private final PolicyDocument document;
    private final PolicyPart entries;
    private final Instant now;
    private final Map<String, Optional<List<InstanceReport>>> reports = new HashMap<>();

    LocationProbe(
            ClusterEndpoints endpoints,
            RedisDocuments documents,
            EndpointBackoff backoff,
            PolicyDocument document,
            Instant now) {
        this.endpoints = endpoints;
        this.documents = documents;
        this.redis = new QueueRedis(document.workload().namespace(), endpoints, documents, backoff);
        this.document = document;
        this.entries = new PolicyPart(document.caches(), Map.of(), document.queues(), Map.of());
        this.now = now;
    }

    Backlogs backlog(PreviousLocation location) {
        return Backlogs.read(redis, MovedEntries.partAt(location, entries), now);
    }

    /**
     * Returns whether the entry's new Redis already contains the backlog, as after a restore or a change of the mode. Finishing
     * the original too would run each job twice.
     */
    boolean isCopied(PreviousLocation location, WorkloadInputs inputs) {
        KeyClaim target = MovedEntries.target(location, document).orElseThrow();
        ClusterFacts cluster = inputs.clusters().get(target.cluster());
        if (cluster == null || !target.prefix().equals(location.keyPrefix())) {
            return false;
        }
        Backlogs original = backlog(location);
        Backlogs copy = backlog(new PreviousLocation(
                location.kind(),
                location.name(),
                location.policy(),
                target.cluster().text(),
                target.prefix(),
                cluster.entry(),
                location.move()));
        boolean migrated = cluster.source() != null;
        return original.isComplete() && copy.isComplete()
                ? original.matches(copy) && (migrated || original.pending() > 0)
                : migrated;
    }

    /** Returns whether all instances are known to have left a location. */
    boolean isUnused(PreviousLocation location) {
        // Reports name only the prefix, which other entries of the policy may still use.
        boolean shared = KeyClaim.ofEntries(document).contains(KeyClaim.ofLocation(location));
        return reports.computeIfAbsent(location.cluster(), this::readReports)
                .filter(all -> all.stream()
                        .allMatch(
                                report -> report.generation() > location.move().lastGeneration()
                                        && (shared || !report.unfinished().contains(location.keyPrefix()))))
                .isPresent();
    }

    private Optional<List<InstanceReport>> readReports(String cluster) {
        ClusterId id = ClusterId.parse(cluster);
        try {
            return Optional.ofNullable(endpoints
                            .find(document.workload().namespace(), List.of(id))
                            .endpoints()
                            .get(id))
                    .flatMap(endpoint -> documents.readHash(endpoint, KeySchema.reportsKey(document.workload())))
                    .map(all -> all.values().stream()
                            .flatMap(json -> InstanceReport.read(json).stream())
                            .toList());
        } catch (JedisException unreachable) {
            return Optional.empty();
        }
    }
}
