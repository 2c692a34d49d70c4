package io.redtier.manifests.check;

import com.fasterxml.jackson.databind.JsonNode;
import io.redtier.crds.conditions.FeatureConditions.ExternallyReachable;
import io.redtier.crds.conditions.SharedConditions.DoubtfulValues;
import io.redtier.crds.rediscluster.Mode;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.values.QuantityLimits;
import io.redtier.crds.values.WeekdaySteps;
import io.redtier.manifests.read.Finding;
import io.redtier.manifests.read.Finding.Severity;
import io.redtier.manifests.read.Manifest;
import java.util.ArrayList;
import java.util.List;

/** Runs the operator's rules for the values that the CRDs accept. Pure. */
final class ValueCheck {

    private ValueCheck() {}

    /** Returns an error for each quantity that is too large to calculate with. */
    static List<Finding> ofQuantities(Manifest manifest) {
        List<Finding> errors = new ArrayList<>();
        for (String field : outOfRange(manifest.json().path("spec"), "spec", "spec")) {
            errors.add(manifest.finding(Severity.error, "FieldValueInvalid", field + ": " + QuantityLimits.MESSAGE));
        }
        return errors;
    }

    private static List<String> outOfRange(JsonNode value, String name, String path) {
        List<String> fields = new ArrayList<>();
        for (int i = 0; value.isArray() && i < value.size(); i++) {
            fields.addAll(outOfRange(value.get(i), name, path + "[" + i + "]"));
        }
        value.forEachEntry((key, child) -> {
            if (child.isContainerNode()) {
                fields.addAll(outOfRange(child, key, path + "." + key));
            } else if (QuantityLimits.isExceeded(name, key, child.asText())) {
                fields.add(path + "." + key);
            }
        });
        return fields;
    }

    /** Returns an error if a RedisCluster has external access, and neither enables nor disables TLS. */
    static List<Finding> ofExternalAccess(Resource resource) {
        if (!(resource.stored() instanceof RedisCluster cluster)
                || cluster.getSpec() == null
                || cluster.getSpec().getExternalAccess() == null
                || cluster.getSpec().getTls() != null) {
            return List.of();
        }
        return List.of(resource.manifest()
                .finding(
                        Severity.error,
                        ExternallyReachable.TLS_REQUIRED.name(),
                        "spec.externalAccess: spec.tls is not set, so the operator creates no new external Service; set"
                                + " tls: {enabled: true}, or tls: {enabled: false} to send passwords and data over other"
                                + " networks unencrypted"));
    }

    /** Returns a warning if a RedisCluster in Cluster mode has no replicas, which is the default. */
    static List<Finding> ofReplicas(Manifest manifest) {
        JsonNode spec = manifest.json().path("spec");
        boolean autoscaled = spec.path("autoscaling").hasNonNull("maxReplicas")
                && !spec.at("/autoscaling/dryRun").asBoolean();
        if (!manifest.kind().equals(ResourceKind.RedisCluster.name())
                || !spec.path("mode").asText().equals(Mode.Cluster.name())
                || (spec.hasNonNull("replicas")
                        && !spec.get("replicas").asText().equals("0"))
                || autoscaled) {
            return List.of();
        }
        return List.of(manifest.finding(
                Severity.warning,
                "NoReplicas",
                "spec.replicas: Cluster mode without replicas has no failover, so a shard is unavailable whenever its"
                        + " pod restarts; set replicas: 1"));
    }

    /** Returns the operator's warnings about the schedules of a RedisCluster. */
    static List<Finding> ofSchedules(Resource resource) {
        if (!(resource.stored() instanceof RedisCluster cluster) || cluster.getSpec() == null) {
            return List.of();
        }
        return WeekdaySteps.warnings(cluster.getSpec()).stream()
                .map(DoubtfulValues.CORRECT_THE_SPEC::with)
                .map(warning -> resource.manifest().finding(Severity.warning, warning.reason(), warning.message()))
                .toList();
    }
}
