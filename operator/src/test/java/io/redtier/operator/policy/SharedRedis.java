package io.redtier.operator.policy;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.redtier.crds.ClusterKind;
import io.redtier.crds.externalredis.ExternalNodeStatus;
import io.redtier.crds.externalredis.ExternalRedis;
import io.redtier.crds.externalredis.ExternalRedisStatus;
import io.redtier.crds.policy.CachePolicy;
import io.redtier.crds.rediscluster.AccessSpec;
import io.redtier.crds.rediscluster.NodeRole;
import io.redtier.crds.rediscluster.NodeStatus;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.SecretData;
import io.redtier.operator.acl.UserSecret;
import io.redtier.runtime.document.Workload;
import io.redtier.testredis.RedisProcess;
import java.util.List;
import redis.clients.jedis.Jedis;

/** A Redis that all namespaces may use, and the workloads of its tenants. */
record SharedRedis(PolicyWorld world, String namespace, ClusterKind kind) {

    /** Creates the Redis in a new namespace, and a namespace with a Deployment for each tenant. */
    static SharedRedis create(PolicyWorld world, String namespace, ClusterKind kind, String... tenants) {
        SharedRedis shared = new SharedRedis(world, namespace, kind);
        world.objects().namespace(namespace, "");
        if (kind == ClusterKind.RedisCluster) {
            world.objects().redisCluster(namespace, "redis", "noeviction", "from: All");
        } else {
            shared.createExternal();
        }
        for (String tenant : tenants) {
            world.objects().namespace(tenant, "");
            world.objects().deployment(tenant, "catalog");
        }
        return shared;
    }

    private void createExternal() {
        world.objects().apply(Secret.class, """
                metadata: {namespace: %s, name: login, labels: {redtier.io/use: allowed}}
                data: {password: "%s"}
                """.formatted(namespace, SecretData.encode(PolicyWorld.PASSWORD)));
        world.objects().apply(ExternalRedis.class, """
                metadata: {namespace: %s, name: redis}
                spec:
                  mode: Standalone
                  endpoints: [{host: %s}]
                  auth: {secretRef: {name: login}}
                  access: {allowedNamespaces: {from: All}}
                """.formatted(
                        namespace, world.redis().host()));
        external().editStatus(external -> {
            external.setStatus(
                    Serialization.unmarshal("""
                    server: Redis 7.0.15
                    evictionPolicy: noeviction
                    workloadLogins: Own
                    nodes: [{address: "%s", role: Primary}]
                    """.formatted(world.redis().address()), ExternalRedisStatus.class));
            return external;
        });
    }

    /** Lists a second Redis node in the status, as a replica or as unreachable. */
    void setReplica(RedisProcess replica, boolean reachable) {
        NodeRole role = reachable ? NodeRole.Replica : NodeRole.Unknown;
        if (kind == ClusterKind.ExternalRedis) {
            external().editStatus(external -> {
                external.getStatus()
                        .setNodes(List.of(
                                external.getStatus().getNodes().get(0),
                                new ExternalNodeStatus(replica.address(), role)));
                return external;
            });
            return;
        }
        if (reachable) {
            // Creates the pod.
            world.objects().primary(namespace, "redis", replica.host());
        }
        cluster().editStatus(cluster -> {
            cluster.getStatus()
                    .setNodes(List.of(node("pod-0", world.redis(), NodeRole.Primary), node("pod-1", replica, role)));
            return cluster;
        });
    }

    private static NodeStatus node(String pod, RedisProcess server, NodeRole role) {
        NodeStatus node = new NodeStatus();
        node.setPod(pod);
        node.setIp(server.host());
        node.setRole(role);
        node.setReady(role != NodeRole.Unknown);
        return node;
    }

    void setAccess(String yaml) {
        world.edit(cluster(), cluster -> cluster.getSpec().setAccess(Serialization.unmarshal(yaml, AccessSpec.class)));
    }

    private Resource<RedisCluster> cluster() {
        return world.client()
                .resources(RedisCluster.class)
                .inNamespace(namespace)
                .withName("redis");
    }

    private Resource<ExternalRedis> external() {
        return world.client()
                .resources(ExternalRedis.class)
                .inNamespace(namespace)
                .withName("redis");
    }

    void claim(String tenant, String prefix) {
        world.objects()
                .cachePolicy(
                        tenant,
                        "catalog",
                        "{kind: %s, name: redis, namespace: %s}".formatted(kind, namespace),
                        prefix,
                        "caches: {products: {ttl: 1h}}");
    }

    /** Claims a prefix, and waits until the tenant can use it. */
    void obtain(String tenant, String prefix) {
        claim(tenant, prefix);
        world.eventually(tenant + " has " + prefix, () -> {
            assertThat(world.published(tenant).caches().values())
                    .anyMatch(cache -> cache.keyPrefix().equals(prefix));
            assertThat(mayRead(world.redis(), tenant, prefix)).isTrue();
        });
    }

    void deletePolicy(String tenant) {
        world.client().resources(CachePolicy.class).inNamespace(tenant).delete();
        world.eventually("the document is withdrawn", () -> assertThat(world.configMap(tenant))
                .isNull());
    }

    Resource<Secret> userSecret(String tenant) {
        return world.client()
                .secrets()
                .inNamespace(namespace)
                .withName(UserSecret.name(kind.uniqueName("redis"), new Workload(tenant, "Deployment", "catalog")));
    }

    /** Asks a Redis node whether a user of the tenant may read a key with the prefix. */
    static boolean mayRead(RedisProcess node, String tenant, String prefix) {
        try (Jedis admin = node.connect()) {
            return admin.aclUsers().stream()
                    .filter(user -> user.startsWith("redtier-app." + tenant + "."))
                    .anyMatch(user -> admin.aclDryRun(user, "GET", prefix + "1").equals("OK"));
        }
    }
}
