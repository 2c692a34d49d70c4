package io.redtier.operator.rediscluster.chaos;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.crds.policy.CachePolicy;
import io.redtier.crds.policy.RateLimitPolicy;
import io.redtier.operator.rediscluster.ClusterUnderTest;
import io.redtier.runtime.Redtier;
import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.document.PolicyDocuments;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;

/** A workload with policies, whose instances run in the test with the published document and the workload's ACL user. */
final class LibraryWorkload implements AutoCloseable {
    private static final String MANIFESTS = """
            apiVersion: apps/v1
            kind: Deployment
            metadata: {name: catalog}
            spec:
              replicas: 0
              selector: {matchLabels: {app: catalog}}
              template:
                metadata: {labels: {app: catalog}}
                spec: {containers: [{name: app, image: "redis:7.0"}]}
            ---
            apiVersion: redtier.io/v1alpha1
            kind: CachePolicy
            metadata: {name: catalog}
            spec:
              clusterRef: {name: shop}
              targetRefs: [{kind: Deployment, name: catalog}]
              keyPrefix: "catalog:"
              caches:
                near: {ttl: 1h, nearCache: {ttl: 1h}, onRedisFailure: {mode: Fail}}
                tagged: {ttl: 1h, nearCache: {ttl: 1h}, tags: {enabled: true}, onRedisFailure: {mode: Fail}}
                replicated: {ttl: 1h, readFrom: PreferReplica, onRedisFailure: {mode: Fail}}
              locks: {payment: {lease: 10s, fencing: true}}
              queues: {jobs: {workers: 4, keepCompleted: 1s}}
            ---
            apiVersion: redtier.io/v1alpha1
            kind: RateLimitPolicy
            metadata: {name: limits}
            spec:
              clusterRef: {name: shop}
              targetRefs: [{kind: Deployment, name: catalog}]
              limits:
                per-ip: {algorithm: SlidingWindowLog, rate: {limit: 10000, window: 1h}, key: [{from: ClientIp}]}
            """;

    private final ClusterUnderTest shop;
    private final Path binding;
    private final List<Redtier> instances = new ArrayList<>();

    LibraryWorkload(ClusterUnderTest shop, Path binding) throws IOException {
        this.shop = shop;
        this.binding = binding;
        shop.client().resourceList(MANIFESTS).inNamespace(shop.namespace()).serverSideApply();
        eventually("the policies are published").ignoreExceptions().untilAsserted(() -> {
            assertThat(shop.client()
                            .resources(CachePolicy.class)
                            .inNamespace(shop.namespace())
                            .withName("catalog")
                            .get()
                            .getStatus()
                            .getConditions())
                    .anyMatch(condition -> condition.getReason().equals("ScaledToZero"));
            assertThat(shop.client()
                            .resources(RateLimitPolicy.class)
                            .inNamespace(shop.namespace())
                            .withName("limits")
                            .get()
                            .getStatus()
                            .getConditions())
                    .anyMatch(condition -> condition.getReason().equals("ScaledToZero"));
        });
        Map<String, String> secret = shop.client()
                .secrets()
                .inNamespace(shop.namespace())
                .withName("deployment-catalog-redtier-binding")
                .get()
                .getData();
        for (Map.Entry<String, String> entry : secret.entrySet()) {
            Files.write(binding.resolve(entry.getKey()), Base64.getDecoder().decode(entry.getValue()));
        }
    }

    /** Starts an instance with the default settings. Its generation keeps the document in Redis from replacing the address. */
    Redtier start() {
        String document = shop.client()
                .configMaps()
                .inNamespace(shop.namespace())
                .withName("deployment-catalog-redtier")
                .get()
                .getData()
                .get("policies.json")
                // This process cannot resolve the names of Services.
                .replace("shop." + shop.namespace() + ".svc:", shop.address("shop") + ":")
                .replaceFirst("\"revision\"\\s*:\\s*\"[^\"]*\",", "");
        Redtier instance = Redtier.builder()
                .document(PolicyDocuments.read(document.getBytes(StandardCharsets.UTF_8))
                        .withGeneration(PolicyDocument.HIGHEST_GENERATION))
                .bindingDirectory(binding)
                .build();
        instances.add(instance);
        eventually("the instance is connected")
                .until(() -> instance.health().clusters(), clusters -> clusters.containsValue(true));
        return instance;
    }

    @Override
    public void close() {
        instances.forEach(Redtier::close);
        shop.client().resourceList(MANIFESTS).inNamespace(shop.namespace()).delete();
    }
}
