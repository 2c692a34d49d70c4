package io.redtier.manifests.check;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.redtier.compiler.directives.DirectiveNames;
import io.redtier.compiler.directives.RefusedDirectives;
import io.redtier.crds.conditions.RedisClusterConditions.ConfigurationApplied;
import io.redtier.crds.rediscluster.ConfigRules;
import io.redtier.crds.values.ValueWarnings;
import io.redtier.manifests.read.Finding;
import io.redtier.manifests.read.Finding.Severity;
import io.redtier.manifests.read.Manifest;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Runs the operator's rules for {@code spec.config}, which also apply if the CRD's rules cannot be evaluated. Pure. */
final class DirectiveCheck {

    private static final ObjectMapper JSON = new ObjectMapper();

    private DirectiveCheck() {}

    /** @param ofSchema the findings of the CRD for this manifest, which are not repeated */
    static List<Finding> of(Manifest manifest, List<Finding> ofSchema) {
        if (!manifest.kind().equals(ResourceKind.RedisCluster.name())
                || !manifest.json().at("/spec/config").isObject()) {
            return List.of();
        }
        Map<String, String> written = new HashMap<>();
        manifest.json().at("/spec/config").properties().stream()
                .filter(entry -> !entry.getValue().isNull())
                .forEach(entry -> written.put(entry.getKey(), entry.getValue().asText()));
        Map<String, String> config = DirectiveNames.canonical(written);
        List<Finding> findings = new ArrayList<>();
        RefusedDirectives.in(config).forEach((name, reason) -> {
            if (!mentions(ofSchema, name)) {
                String message = RefusedDirectives.describe(Map.of(name, reason));
                findings.add(manifest.finding(
                        Severity.error,
                        ConfigurationApplied.REFUSED.with(message).reason(),
                        message));
            }
        });
        // The CRD does not know the deprecated name of min-replicas-to-write, which the operator applies too.
        Map<String, Object> spec = JSON.convertValue(manifest.json().get("spec"), new TypeReference<>() {});
        spec.put("config", config);
        if (ofSchema.stream().noneMatch(Finding::isError)) {
            ValueWarnings.ofCluster(spec).stream()
                    .filter(warning -> warning.contains(ConfigRules.REPLICAS_TO_WRITE_MESSAGE))
                    .forEach(warning -> findings.add(
                            manifest.findingAt("spec.config", Severity.warning, "TooFewReplicas", warning)));
        }
        return findings;
    }

    private static boolean mentions(List<Finding> findings, String directive) {
        return findings.stream()
                .map(Finding::message)
                .filter(message -> message.startsWith("spec.config: "))
                .anyMatch(message -> message.contains('"' + directive + '"')
                        || (directive.contains("-")
                                && List.of(message.split("[ ,]", -1)).contains(directive)));
    }
}
