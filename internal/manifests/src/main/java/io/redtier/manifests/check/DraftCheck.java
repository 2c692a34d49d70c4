package io.redtier.manifests.check;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.redtier.compiler.rules.ClusterFacts;
import io.redtier.compiler.rules.Policy.ClusterUse;
import io.redtier.compiler.rules.PolicyId;
import io.redtier.compiler.rules.PolicyKind;
import io.redtier.compiler.rules.PolicyReader;
import io.redtier.compiler.rules.SafeKeeping;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.manifests.read.Finding;
import io.redtier.manifests.read.Finding.Severity;
import io.redtier.manifests.read.Manifest;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Checks eviction and persistence for a CachePolicy and its RedisCluster while one of them is invalid. {@link PolicyCheck}
 * would find these errors only after a first correction. Pure.
 */
final class DraftCheck {

    private DraftCheck() {}

    /** @param valid those of the manifests that the API server would accept */
    static List<Finding> of(List<Manifest> manifests, List<Resource> valid) {
        Set<Manifest> accepted = valid.stream().map(Resource::manifest).collect(Collectors.toSet());
        List<Finding> findings = new ArrayList<>();
        for (Manifest cluster : ofKind(manifests, ResourceKind.RedisCluster)) {
            facts(cluster).ifPresent(facts -> ofKind(manifests, ResourceKind.CachePolicy).stream()
                    .filter(policy -> !accepted.contains(cluster) || !accepted.contains(policy))
                    .forEach(policy -> SafeKeeping.problems(uses(policy), facts)
                            .forEach(problem -> findings.add(policy.finding(
                                    Severity.error, problem.reason().name(), problem.message())))));
        }
        return findings;
    }

    private static List<Manifest> ofKind(List<Manifest> manifests, ResourceKind kind) {
        return manifests.stream()
                .filter(manifest -> manifest.kind().equals(kind.name()))
                .toList();
    }

    /** Reads only the two fields that matter; empty if one of them has an error, which the schema reports. */
    private static Optional<ClusterFacts> facts(Manifest manifest) {
        ObjectNode cluster = manifest.json().objectNode();
        cluster.putObject("metadata").put("namespace", manifest.namespace()).put("name", manifest.name());
        // The message for the directive tells the user to move its value to the field.
        JsonNode directive = manifest.json().at("/spec/config").get("maxmemory-policy");
        JsonNode policy = manifest.json().at("/spec/memory").get("policy");
        cluster.withObject("/spec/memory").set("policy", policy == null ? directive : policy);
        cluster.withObject("/spec/persistence")
                .set("mode", manifest.json().at("/spec/persistence").get("mode"));
        try {
            return Optional.of(ClusterFacts.of(ResourceKind.JSON.convertValue(cluster, RedisCluster.class)));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    private static List<ClusterUse> uses(Manifest policy) {
        JsonNode spec = policy.json().path("spec");
        try {
            return PolicyReader.uses(new PolicyId(PolicyKind.CACHE, policy.namespace(), policy.name()), spec);
        } catch (IllegalArgumentException e) {
            // The schema reports the unknown kind of a clusterRef.
            return List.of();
        }
    }
}
