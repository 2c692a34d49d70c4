package io.redtier.benchmarks.fleet;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.redtier.benchmarks.operator.OperatorProcess;
import io.redtier.devcluster.network.HostsFile;
import io.redtier.runtime.contract.KeySchema;
import io.redtier.runtime.document.Workload;
import io.redtier.runtime.policy.PolicyFile;
import io.redtier.runtime.tls.NodeSocketFactory;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeoutException;

/** The Kubernetes objects of the fleet: a RedisCluster, a Deployment without pods, and two policies. */
final class FleetObjects {
    static final String HOSTS = "hosts";
    static final String KEY_PREFIX = "shop:";
    static final String NEAR_CHANNEL = KeySchema.nearChannel(KEY_PREFIX);
    static final Workload WORKLOAD = new Workload("fleet", "Deployment", "shop");

    private static final String NAMESPACE = WORKLOAD.namespace();
    private static final String PUBLISHED = "deployment-shop-redtier";
    private static final String REDIS = """
            apiVersion: v1
            kind: Namespace
            metadata: {name: fleet}
            ---
            apiVersion: redtier.io/v1
            kind: RedisCluster
            metadata: {namespace: fleet, name: shop}
            spec:
              mode: Sentinel
              version: "8.8"
              replicas: 1
              tls: {enabled: true}
              memory: {maxMemory: 512Mi, policy: noeviction}
              persistence: {mode: AppendOnly, size: 4Gi}
            """;
    private static final String APP = """
            apiVersion: apps/v1
            kind: Deployment
            metadata: {namespace: fleet, name: shop}
            spec:
              replicas: 0
              selector: {matchLabels: {app: shop}}
              template:
                metadata: {labels: {app: shop}}
                spec: {containers: [{name: app, image: none}]}
            ---
            apiVersion: redtier.io/v1
            kind: CachePolicy
            metadata: {namespace: fleet, name: shop}
            spec:
              clusterRef: {name: shop}
              targetRefs: [{kind: Deployment, name: shop}]
              keyPrefix: "shop:"
              caches:
                products: {ttl: 1h, tags: {enabled: true}, nearCache: {maxEntries: 1000, ttl: 30s}}
              locks:
                order: {lease: 10s, maxWait: 5s, fencing: true}
              queues:
                mails: {workers: 2}
            ---
            apiVersion: redtier.io/v1
            kind: RateLimitPolicy
            metadata: {namespace: fleet, name: shop}
            spec:
              clusterRef: {name: shop}
              targetRefs: [{kind: Deployment, name: shop}]
              limits:
                per-user:
                  algorithm: TokenBucket
                  rate: {limit: 100, window: 1m}
                  key: [{from: Header, name: X-User-Id}]
            """;

    private final OperatorProcess operator;
    private final KubernetesClient client;
    private int limit = 100;

    FleetObjects(OperatorProcess operator) {
        this.operator = operator;
        this.client = operator.kubernetes().client();
    }

    /** Creates the objects, and waits until the policies are published. */
    void create() throws IOException, TimeoutException {
        client.resourceList(REDIS).create();
        operator.awaitReadyClusters();
        client.resourceList(APP).create();
        operator.await(
                "both policies are published",
                () -> document().contains("per-user") && document().contains("mails"));
    }

    /** Adds the cache {@code prices}, which has no near cache, and waits until it is published. */
    void addPlainCache() throws IOException, TimeoutException {
        merge("CachePolicy", "{\"spec\":{\"caches\":{\"prices\":{\"ttl\":\"1h\"}}}}");
        operator.await("the cache is published", () -> document().contains("prices"));
    }

    /** Writes the files that a pod would have: the policy document, the binding and the host names. */
    void mount(Path directory) throws IOException {
        Files.writeString(directory.resolve(PolicyFile.NAME), document());
        for (Map.Entry<String, String> entry : secret(PUBLISHED + "-binding").entrySet()) {
            Files.writeString(directory.resolve(entry.getKey()), entry.getValue());
        }
        List<HostsFile.Name> names = new ArrayList<>();
        for (Service service : client.services().inNamespace(NAMESPACE).list().getItems()) {
            String name = service.getMetadata().getName();
            List<Pod> pods = client.pods()
                    .inNamespace(NAMESPACE)
                    .withLabels(service.getSpec().getSelector())
                    .list()
                    .getItems();
            names.add(hostName(name, pods));
            pods.forEach(pod -> names.add(hostName(pod.getMetadata().getName() + "." + name, List.of(pod))));
        }
        Files.writeString(directory.resolve(HOSTS), HostsFile.sharedLines(NAMESPACE, names));
    }

    private static HostsFile.Name hostName(String name, List<Pod> pods) {
        return new HostsFile.Name(
                NAMESPACE,
                name,
                pods.stream().map(pod -> pod.getStatus().getPodIP()).toList());
    }

    private String document() {
        ConfigMap map =
                client.configMaps().inNamespace(NAMESPACE).withName(PUBLISHED).get();
        return map == null ? "" : map.getData().getOrDefault(PolicyFile.NAME, "");
    }

    private Map<String, String> secret(String name) {
        Map<String, String> entries = new HashMap<>(
                client.secrets().inNamespace(NAMESPACE).withName(name).require().getData());
        entries.replaceAll((key, value) -> new String(Base64.getDecoder().decode(value), StandardCharsets.UTF_8));
        return entries;
    }

    /** Returns the administrator's view of a Redis pod. */
    MeteredNode node(String pod) {
        String address = client.pods()
                .inNamespace(NAMESPACE)
                .withName(pod)
                .require()
                .getStatus()
                .getPodIP();
        String authority = secret("shop-binding").get("ca.crt");
        return new MeteredNode(
                pod,
                address,
                secret("shop-auth").get("password"),
                new NodeSocketFactory(() -> authority, "shop.fleet.svc"));
    }

    void changeLimit() {
        limit++;
        merge("RateLimitPolicy", "{\"spec\":{\"limits\":{\"per-user\":{\"rate\":{\"limit\":%s}}}}}".formatted(limit));
    }

    /** Returns whether the status says that so many instances enforce the current limit. */
    boolean isEnforcedBy(int instances) {
        GenericKubernetesResource policy = resource("RateLimitPolicy").require();
        List<Map<String, Object>> conditions = policy.get("status", "conditions");
        return conditions != null
                && conditions.stream()
                        .anyMatch(condition -> "Enforced".equals(condition.get("type"))
                                && "True".equals(condition.get("status"))
                                && ((Number) condition.get("observedGeneration")).longValue()
                                        == policy.getMetadata().getGeneration()
                                && condition.get("message").toString().contains("all " + instances + " instances"));
    }

    void requestSwitchover(String primary) {
        merge(
                "RedisCluster",
                "{\"metadata\":{\"annotations\":{\"redtier.io/failover\":\"%s/%s\"}}}"
                        .formatted(primary, Instant.now().getEpochSecond()));
    }

    void kill(String pod) {
        operator.kubernetes().faults().kill(NAMESPACE, pod);
    }

    private void merge(String kind, String patch) {
        resource(kind).patch(PatchContext.of(PatchType.JSON_MERGE), patch);
    }

    private Resource<GenericKubernetesResource> resource(String kind) {
        return client.genericKubernetesResources("redtier.io/v1", kind)
                .inNamespace(NAMESPACE)
                .withName("shop");
    }
}
