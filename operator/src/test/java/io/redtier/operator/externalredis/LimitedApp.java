package io.redtier.operator.externalredis;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.redtier.crds.externalredis.ExternalRedis;
import io.redtier.crds.externalredis.ExternalRedisStatus;
import io.redtier.crds.policy.PolicyStatus;
import io.redtier.crds.policy.RateLimitPolicy;
import io.redtier.operator.status.Conditions;
import io.redtier.runtime.Redtier;
import io.redtier.runtime.RequestAttributes;
import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.document.PolicyDocuments;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Deployment catalog in a namespace of its own, with a limit of one request a day on the ExternalRedis legacy. */
record LimitedApp(KubernetesClient client, String namespace) {

    private static final RequestAttributes REQUEST =
            RequestAttributes.builder().clientIp("10.0.0.1").build();

    /**
     * Creates all of it, and waits until the app has a login.
     *
     * @param secrets their entries by name, in YAML
     * @param spec of the ExternalRedis
     */
    static LimitedApp start(KubernetesClient client, String namespace, Map<String, String> secrets, String spec) {
        LimitedApp app = new LimitedApp(client, namespace);
        app.apply("""
                apiVersion: v1
                kind: Namespace
                metadata: {name: %s}
                """.formatted(namespace));
        app.apply("""
                apiVersion: apps/v1
                kind: Deployment
                metadata: {namespace: %s, name: catalog}
                spec:
                  replicas: 0
                  selector: {matchLabels: {app: catalog}}
                  template:
                    metadata: {labels: {app: catalog}}
                    spec: {containers: [{name: app, image: "redis:7.0"}]}
                """.formatted(namespace));
        secrets.forEach((name, entries) -> app.apply("""
                apiVersion: v1
                kind: Secret
                metadata: {namespace: %s, name: %s, labels: {redtier.io/use: allowed}}
                stringData: {%s}
                """.formatted(namespace, name, entries)));
        app.apply("""
                apiVersion: redtier.io/v1alpha1
                kind: ExternalRedis
                metadata: {namespace: %s, name: legacy}
                spec: {%s}
                """.formatted(namespace, spec));
        app.limit();
        app.awaitCondition("Accepted");
        eventually("the workload has a login")
                .untilAsserted(() -> assertThat(app.binding()).containsKey("password"));
        return app;
    }

    void limit() {
        apply("""
                apiVersion: redtier.io/v1alpha1
                kind: RateLimitPolicy
                metadata: {namespace: %s, name: limits}
                spec:
                  clusterRef: {kind: ExternalRedis, name: legacy}
                  targetRefs: [{kind: Deployment, name: catalog}]
                  limits:
                    per-ip: {algorithm: FixedWindow, rate: {limit: 1, window: 24h}, key: [{from: ClientIp}]}
                """.formatted(namespace));
    }

    /** Runs an instance of the app with its Secret mounted, until it rejects and the operator knows that. */
    void assertEnforced(Path directory) throws IOException {
        Path mounted = Files.createDirectory(directory.resolve("binding"));
        for (Map.Entry<String, String> entry : binding().entrySet()) {
            Files.writeString(mounted.resolve(entry.getKey()), entry.getValue());
        }
        try (Redtier redtier = Redtier.builder()
                .document(document())
                .bindingDirectory(mounted)
                .commandTimeout(Duration.ofSeconds(10))
                .build()) {
            eventually("the limit rejects").until(() -> {
                var decision = redtier.limiter().check(REQUEST);
                return !decision.allowed() && !decision.degraded();
            });
            awaitCondition("Enforced");
        }
    }

    /** Until a condition of the policy is true. */
    private void awaitCondition(String type) {
        eventually(type).untilAsserted(() -> {
            PolicyStatus status = client.resources(RateLimitPolicy.class)
                    .inNamespace(namespace)
                    .withName("limits")
                    .get()
                    .getStatus();
            assertThat(status).isNotNull();
            assertThat(Conditions.find(status.getConditions(), type)).get().satisfies(condition -> assertThat(
                            condition.getStatus())
                    .as(condition.getMessage())
                    .isEqualTo("True"));
        });
    }

    PolicyDocument document() {
        return PolicyDocuments.read(client.configMaps()
                .inNamespace(namespace)
                .withName("deployment-catalog-redtier")
                .get()
                .getData()
                .get("policies.json")
                .getBytes(StandardCharsets.UTF_8));
    }

    Map<String, String> binding() {
        Secret secret = client.secrets()
                .inNamespace(namespace)
                .withName("deployment-catalog-redtier-binding")
                .get();
        Map<String, String> entries = new TreeMap<>();
        Optional.ofNullable(secret)
                .map(Secret::getData)
                .orElse(Map.of())
                .forEach((name, value) ->
                        entries.put(name, new String(Base64.getDecoder().decode(value), StandardCharsets.UTF_8)));
        return entries;
    }

    ExternalRedisStatus status() {
        return client.resources(ExternalRedis.class)
                .inNamespace(namespace)
                .withName("legacy")
                .get()
                .getStatus();
    }

    private void apply(String yaml) {
        client.resource(yaml).fieldManager("kubectl").forceConflicts().serverSideApply();
    }
}
