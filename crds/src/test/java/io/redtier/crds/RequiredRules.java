package io.redtier.crds;

import io.fabric8.kubernetes.api.model.apiextensions.v1.JSONSchemaProps;
import io.fabric8.kubernetes.api.model.apiextensions.v1.ValidationRule;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Turns required fields of a generated schema into validation rules. If a field in OpenAPI's {@code required} is missing, an
 * API server gives no remedy and skips all rules, which hides the other errors. Fields that identify an item or a
 * referenced object stay in {@code required}.
 */
final class RequiredRules {

    /** Starts the description of such a field, because {@code kubectl explain} no longer marks the field. */
    static final String MARK = "Required. ";

    private static final String CLUSTER_REF = "set clusterRef: {name: shop}, with the name of your RedisCluster";
    private static final String TARGET_REFS =
            "set targetRefs: [{kind: Deployment, name: web}], with the name of your workload";

    /** The messages by field. {@code *} stands for the values of a map or the items of a list. */
    static final Map<String, String> MESSAGES = Map.ofEntries(
            Map.entry(
                    "RedisCluster.spec.mode",
                    "set mode: Sentinel and replicas: 2 for automatic failover, or mode: Standalone for a single Redis node"),
            Map.entry("RedisCluster.spec.auth.users.*.commands", "set for example commands: [\"+@read\", \"+@write\"]"),
            Map.entry(
                    "RedisCluster.spec.auth.users.*.passwordSecretRef",
                    "set passwordSecretRef: {name: app-password}, with the name of your Secret"),
            Map.entry(
                    "RedisCluster.spec.backup.destination",
                    "set destination: {pvc: {claimName: backups}}, or an s3 bucket"),
            Map.entry("RedisCluster.spec.externalAccess.type", "set type: LoadBalancer or type: NodePort"),
            Map.entry(
                    "RedisCluster.spec.maintenanceWindow.start",
                    "set a cron schedule, for example start: \"0 5 * * 0\""),
            Map.entry(
                    "ExternalRedis.spec.mode",
                    "set mode: Standalone for a single address, or else Sentinel or Cluster"),
            Map.entry("ExternalRedis.spec.endpoints", "set for example endpoints: [{host: redis.example.com}]"),
            Map.entry("CachePolicy.spec.clusterRef", CLUSTER_REF),
            Map.entry("CachePolicy.spec.targetRefs", TARGET_REFS),
            Map.entry("CachePolicy.spec.keyPrefix", "set for example keyPrefix: \"catalog:\""),
            Map.entry("CachePolicy.spec.caches.*.http.paths", "set for example paths: [\"/products/**\"]"),
            Map.entry("CachePolicy.spec.caches.*.loadLimit.maxConcurrent", "set for example maxConcurrent: 10"),
            Map.entry(
                    "CachePolicy.spec.caches.*.refreshAhead.threshold",
                    "set at most half of ttl, for example threshold: 1m"),
            Map.entry("CachePolicy.spec.caches.*.staleIfError.freshFor", "set less than ttl, for example freshFor: 1m"),
            Map.entry("CachePolicy.spec.queues.*.rate.limit", "set for example limit: 10"),
            Map.entry("RateLimitPolicy.spec.clusterRef", CLUSTER_REF),
            Map.entry("RateLimitPolicy.spec.targetRefs", TARGET_REFS),
            Map.entry(
                    "RateLimitPolicy.spec.limits",
                    "set for example limits: {per-ip: {rate: {limit: 100, window: 1m}, key: [{from: ClientIp}]}}"),
            Map.entry(
                    "RateLimitPolicy.spec.limits.*.key",
                    "set key: [{from: ClientIp}], or for example key: [{from: Header, name: X-User-Id}]"),
            Map.entry("RateLimitPolicy.spec.limits.*.rate", "set for example rate: {limit: 100, window: 1m}"),
            Map.entry("RateLimitPolicy.spec.limits.*.rate.limit", "set for example limit: 100"),
            Map.entry("RateLimitPolicy.spec.limits.*.calendar.period", "set period: Day or period: Month"),
            Map.entry(
                    "RateLimitPolicy.spec.jwt.issuers.*.audiences",
                    "set the values of the claim aud, for example audiences: [shop]"));

    /** Two policies that paste the same prefix would conflict, so the suggestion has the name of the workload. */
    private static final String KEY_PREFIX = "has(self.targetRefs) && size(self.targetRefs) > 0 ?"
            + " 'set for example keyPrefix: \"%s:\"'.format([self.targetRefs[0].name]) : ''";

    private static final Pattern FIELD = Pattern.compile("\\bself((\\.\\w+)+)");

    private RequiredRules() {}

    /** @param path of the schema, starting with the kind */
    static void addTo(String path, JSONSchemaProps schema) {
        List<ValidationRule> rules = new ArrayList<>();
        if (schema.getProperties() != null) {
            schema.getProperties().forEach((name, field) -> {
                String message = MESSAGES.get(path + "." + name);
                if (message != null) {
                    schema.setRequired(schema.getRequired().stream()
                            .filter(other -> !other.equals(name))
                            .toList());
                    field.setDescription(MARK + field.getDescription());
                    rules.add(rule(name, message));
                }
                addTo(path + "." + name, field);
            });
        }
        if (schema.getXKubernetesValidations() != null) {
            schema.getXKubernetesValidations().forEach(rule -> rule.setRule(guarded(path, rule.getRule())));
            rules.addAll(schema.getXKubernetesValidations());
        }
        schema.setXKubernetesValidations(rules);
        if (schema.getAdditionalProperties() != null
                && schema.getAdditionalProperties().getSchema() != null) {
            addTo(path + ".*", schema.getAdditionalProperties().getSchema());
        }
        if (schema.getItems() != null && schema.getItems().getSchema() != null) {
            addTo(path + ".*", schema.getItems().getSchema());
        }
    }

    private static ValidationRule rule(String name, String message) {
        ValidationRule rule = new ValidationRule();
        rule.setRule("has(self." + name + ")");
        rule.setFieldPath("." + name);
        rule.setReason("FieldValueRequired");
        rule.setMessage(message);
        rule.setMessageExpression(name.equals("keyPrefix") ? KEY_PREFIX : null);
        return rule;
    }

    /** Returns a rule that passes while a required field that it reads is missing, so that the field has only one error. */
    private static String guarded(String path, String rule) {
        Set<String> guards = new LinkedHashSet<>();
        FIELD.matcher(rule).results().forEach(match -> {
            String field = "";
            String parents = "";
            for (String name : match.group(1).substring(1).split("\\.", -1)) {
                field += "." + name;
                if (MESSAGES.containsKey(path + field)) {
                    guards.add(parents + "!has(self" + field + ")");
                } else {
                    parents += "has(self" + field + ") && ";
                }
            }
        });
        return guards.isEmpty() ? rule : String.join(" || ", guards) + " || (" + rule + ")";
    }
}
