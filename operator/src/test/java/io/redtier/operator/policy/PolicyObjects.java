package io.redtier.operator.policy;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.OwnerReferenceBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodStatusBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.redtier.crds.policy.CachePolicy;
import io.redtier.crds.policy.RateLimitPolicy;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.rediscluster.RedisClusterStatus;
import io.redtier.operator.Labels;
import io.redtier.runtime.document.Workload;

/** Makes the objects of tests, written as people write them. */
public record PolicyObjects(KubernetesClient client, String redisHost, String password) {

    /** A namespace with a RedisCluster {@code redis} and a Deployment {@code catalog}. */
    public void shop(String namespace) {
        namespace(namespace, "");
        redisCluster(namespace, "redis", "noeviction", "");
        deployment(namespace, "catalog");
    }

    /** A RedisCluster that serves, with its Secret. */
    public void redisCluster(String namespace, String name, String memoryPolicy, String access) {
        redisClusterWithoutSecret(namespace, name, memoryPolicy, access);
        secret(namespace, name);
    }

    /** A RedisCluster that serves, and of which the operator has never seen the Secret. */
    void redisClusterWithoutSecret(String namespace, String name, String memoryPolicy, String access) {
        redisCluster(namespace, name, memoryPolicy, access, "{}");
    }

    /** As {@link #shop}, with a RedisCluster that accepts queues. */
    void durableShop(String namespace) {
        namespace(namespace, "");
        redisCluster(namespace, "redis", "noeviction", "", "{mode: AppendOnly, size: 1Gi}");
        secret(namespace, "redis");
        deployment(namespace, "catalog");
    }

    void redisCluster(String namespace, String name, String memoryPolicy, String access, String persistence) {
        apply(RedisCluster.class, """
                metadata: {namespace: %s, name: %s}
                spec:
                  mode: Standalone
                  version: "7.0"
                  memory: {maxMemory: 64Mi, policy: %s}
                  access: {allowedNamespaces: {%s}}
                  persistence: %s
                """.formatted(namespace, name, memoryPolicy, access, persistence));
        primary(namespace, name, redisHost);
    }

    /** Lets the RedisCluster's status name a primary, which is there. */
    void primary(String namespace, String name, String host) {
        RedisCluster cluster = client.resources(RedisCluster.class)
                .inNamespace(namespace)
                .withName(name)
                .get();
        StatefulSet owner = client.resource(new StatefulSetBuilder()
                        .withNewMetadata()
                        .withNamespace(namespace)
                        .withGenerateName(name + "-")
                        .withLabels(Labels.selector(name, Labels.REDIS))
                        .withOwnerReferences(owner(cluster))
                        .endMetadata()
                        .withNewSpec()
                        .withNewSelector()
                        .withMatchLabels(Labels.selector(name, Labels.REDIS))
                        .endSelector()
                        .withNewTemplate()
                        .withNewMetadata()
                        .withLabels(Labels.selector(name, Labels.REDIS))
                        .endMetadata()
                        .withNewSpec()
                        .addNewContainer()
                        .withName("redis")
                        .withImage("none")
                        .endContainer()
                        .endSpec()
                        .endTemplate()
                        .endSpec()
                        .build())
                .create();
        Pod pod = client.resource(new PodBuilder()
                        .withNewMetadata()
                        .withNamespace(namespace)
                        .withGenerateName(name + "-")
                        .withLabels(Labels.selector(name, Labels.REDIS))
                        .withOwnerReferences(owner(owner))
                        .endMetadata()
                        .withNewSpec()
                        .addNewContainer()
                        .withName("redis")
                        .withImage("none")
                        .endContainer()
                        .endSpec()
                        .build())
                .create();
        client.resource(pod).editStatus(created -> {
            created.setStatus(new PodStatusBuilder().withPodIP(host).build());
            return created;
        });
        client.resources(RedisCluster.class)
                .inNamespace(namespace)
                .withName(name)
                .editStatus(found -> {
                    found.setStatus(Serialization.unmarshal("""
                            currentPrimary: pod-0
                            nodes: [{pod: pod-0, ip: %s, role: Primary, ready: true}]
                            conditions:
                            - {type: Ready, status: "True", reason: Serving, message: ok, lastTransitionTime: "2026-01-01T00:00:00Z"}
                            """.formatted(host), RedisClusterStatus.class));
                    return found;
                });
    }

    private static OwnerReference owner(HasMetadata owner) {
        return new OwnerReferenceBuilder()
                .withApiVersion(owner.getApiVersion())
                .withKind(owner.getKind())
                .withName(owner.getMetadata().getName())
                .withUid(owner.getMetadata().getUid())
                .withController(true)
                .build();
    }

    void secret(String namespace, String cluster) {
        client.resource("""
                apiVersion: v1
                kind: Secret
                metadata:
                  namespace: %s
                  name: %s-auth
                  labels: {app.kubernetes.io/managed-by: redtier-operator, app.kubernetes.io/instance: %s}
                stringData: {password: "%s"}
                """.formatted(namespace, cluster, cluster, password)).create();
    }

    public void namespace(String name, String labels) {
        client.resource("""
                        apiVersion: v1
                        kind: Namespace
                        metadata: {name: %s, labels: {%s}}
                        """.formatted(name, labels)).create();
    }

    public void deployment(String namespace, String name) {
        workload(new Workload(namespace, "Deployment", name));
    }

    /** A workload of the group apps. */
    void workload(Workload workload) {
        client.resource("""
                        apiVersion: apps/v1
                        kind: %s
                        metadata: {namespace: %s, name: %s}
                        spec:
                          selector: {matchLabels: {app: x}}
                          template:
                            metadata: {labels: {app: x}}
                            spec: {containers: [{name: app, image: none}]}
                        """.formatted(workload.kind(), workload.namespace(), workload.name()))
                .create();
    }

    /** A CachePolicy with one cache for Deployment catalog. */
    public void cachePolicy(String namespace, String name, String cluster, String prefix, String entries) {
        cachePolicy(new Workload(namespace, "Deployment", "catalog"), name, cluster, prefix, entries);
    }

    /** A CachePolicy for a workload, in its namespace. */
    void cachePolicy(Workload workload, String name, String cluster, String prefix, String entries) {
        apply(CachePolicy.class, """
                metadata: {namespace: %s, name: %s}
                spec:
                  clusterRef: %s
                  targetRefs: [{kind: %s, name: %s}]
                  keyPrefix: "%s"
                  %s
                """.formatted(
                        workload.namespace(), name, cluster, workload.kind(), workload.name(), prefix, entries));
    }

    /** A RateLimitPolicy with one limit for Deployment catalog. */
    public void limitPolicy(String namespace, String name, int limit) {
        apply(RateLimitPolicy.class, """
                metadata: {namespace: %s, name: %s}
                spec:
                  clusterRef: {name: redis}
                  targetRefs: [{kind: Deployment, name: catalog}]
                  limits:
                    %s: {algorithm: FixedWindow, rate: {limit: %s, window: 1m}, key: [{from: ClientIp}]}
                """.formatted(namespace, name, name, limit));
    }

    <T extends HasMetadata> void apply(Class<T> type, String yaml) {
        client.resource(Serialization.unmarshal(yaml, type))
                .fieldManager("kubectl")
                .forceConflicts()
                .serverSideApply();
    }
}
