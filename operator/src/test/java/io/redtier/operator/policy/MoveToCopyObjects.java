package io.redtier.operator.policy;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.redtier.crds.externalredis.ExternalRedis;
import io.redtier.crds.externalredis.ExternalRedisStatus;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.rediscluster.SourcePhase;
import io.redtier.crds.rediscluster.SourceStatus;
import io.redtier.testredis.RedisProcess;

/** The Kubernetes objects of {@link MoveToCopyMockTest}. */
final class MoveToCopyObjects {

    static final String NAMESPACE = "move-to-copy";

    private final PolicyWorld world;
    private final KubernetesClient client;

    MoveToCopyObjects(PolicyWorld world) {
        this.world = world;
        this.client = world.client();
    }

    void createObjects(RedisProcess source, RedisProcess copy) {
        world.objects().namespace(NAMESPACE, "");
        world.objects().deployment(NAMESPACE, "catalog");
        apply("""
                apiVersion: v1
                kind: Pod
                metadata: {name: catalog-0, labels: {app: x}}
                spec: {containers: [{name: app, image: none}]}
                """);
        apply("""
                apiVersion: v1
                kind: Secret
                metadata: {name: login, labels: {redtier.io/use: allowed}}
                stringData: {password: "%s"}
                """.formatted(PolicyWorld.PASSWORD));
        apply("""
                apiVersion: redtier.io/v1alpha1
                kind: ExternalRedis
                metadata: {name: legacy}
                spec: {mode: Standalone, endpoints: [{host: %s}], auth: {secretRef: {name: login}}}
                """.formatted(source.host()));
        client.resources(ExternalRedis.class)
                .inNamespace(NAMESPACE)
                .withName("legacy")
                .editStatus(external -> {
                    external.setStatus(
                            Serialization.unmarshal("""
                            server: Redis 7.0.15
                            evictionPolicy: noeviction
                            appendOnly: true
                            workloadLogins: Own
                            nodes: [{address: "%s:6379", role: Primary}]
                            conditions:
                            - {type: Ready, status: "True", reason: Serving, message: ok, lastTransitionTime: "2026-01-01T00:00:00Z"}
                            """.formatted(source.host()), ExternalRedisStatus.class));
                    return external;
                });
        apply("""
                apiVersion: redtier.io/v1alpha1
                kind: RedisCluster
                metadata: {name: copy}
                spec:
                  mode: Standalone
                  version: "7.0"
                  memory: {maxMemory: 64Mi, policy: noeviction}
                  persistence: {mode: AppendOnly, size: 1Gi}
                  source: {externalRedis: legacy}
                """);
        world.objects().secret(NAMESPACE, "copy");
        world.objects().primary(NAMESPACE, "copy", copy.host());
        phase(SourcePhase.Following);
    }

    void phase(SourcePhase phase) {
        SourceStatus status = new SourceStatus();
        status.setExternalRedis("legacy");
        status.setPhase(phase);
        client.resources(RedisCluster.class)
                .inNamespace(NAMESPACE)
                .withName("copy")
                .editStatus(cluster -> {
                    cluster.getStatus().setSource(status);
                    return cluster;
                });
    }

    void cachePolicy(String clusterRef) {
        apply("""
                apiVersion: redtier.io/v1alpha1
                kind: CachePolicy
                metadata: {name: data}
                spec:
                  clusterRef: %s
                  targetRefs: [{kind: Deployment, name: catalog}]
                  keyPrefix: "catalog:"
                  caches:
                    products: {ttl: 1h}
                    views: {strategy: WriteBehind, ttl: 1h, writeBehind: {flushInterval: 100ms}}
                  locks: {import: {lease: 5m, fencing: true}}
                  queues: {mails: {workers: 1, visibilityTimeout: 5m}}
                """.formatted(clusterRef));
    }

    void limitPolicy(String clusterRef) {
        apply("""
                apiVersion: redtier.io/v1alpha1
                kind: RateLimitPolicy
                metadata: {name: limits}
                spec:
                  clusterRef: %s
                  targetRefs: [{kind: Deployment, name: catalog}]
                  limits:
                    exports: {algorithm: FixedWindow, rate: {limit: 3, window: 1h}, key: [{from: Principal}]}
                """.formatted(clusterRef));
    }

    private void apply(String yaml) {
        client.resource(yaml)
                .inNamespace(NAMESPACE)
                .fieldManager("kubectl")
                .forceConflicts()
                .serverSideApply();
    }

    Resource<Pod> pod() {
        return client.pods().inNamespace(NAMESPACE).withName("catalog-0");
    }
}
