package io.redtier.operator.policy;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.redtier.crds.externalredis.ExternalRedis;
import io.redtier.crds.policy.CachePolicy;
import io.redtier.crds.policy.RateLimitPolicy;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.runtime.contract.InstanceReport.CacheCounts;
import io.redtier.runtime.contract.KeySchema;
import io.redtier.runtime.document.PolicyDocument;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import redis.clients.jedis.Jedis;

/**
 * One tenant has a marker in its names, keys, hosts and texts. Another tenant shares a Redis and a Gateway with it, and
 * references what it must not use. Only the names that the second tenant writes itself have no marker.
 */
@ExtendWith(PolicyWorldExtension.class)
class TenantMarkersMockTest {

    private static final String MARKER = "zq7marker";
    private static final String OWNER = "owner-" + MARKER;
    private static final String CURIOUS = "markers-curious";
    private static final String PLATFORM = "markers-platform";
    private static final String SHARED = "{name: shared, namespace: " + PLATFORM + "}";

    /** A namespace of the first tenant whose name the second tenant has guessed. */
    private static final String GUESSED = "markers-guessed";

    private final PolicyWorld world;
    private final RouteObjects curious;

    TenantMarkersMockTest(PolicyWorld world) {
        this.world = world;
        this.curious = new RouteObjects(world, CURIOUS);
    }

    @AfterEach
    void removeTheCrds() {
        curious.policy("edge").delete();
        Stream.of("httproutes", "gateways").forEach(plural -> world.client()
                .apiextensions()
                .v1()
                .customResourceDefinitions()
                .withName(plural + ".gateway.networking.k8s.io")
                .delete());
    }

    @Test
    void theOtherTenantCanReadNoMarker() {
        Stream.of(OWNER, GUESSED, PLATFORM).forEach(name -> world.objects().namespace(name, ""));
        world.objects().namespace(CURIOUS, "tier: public");
        world.objects().redisCluster(PLATFORM, "shared", "noeviction", "from: All");
        plantMarkers();

        useTheSharedRedis();
        referenceThePrivateRedis();
        attachToTheGateway();

        world.eventually("the owner sees its own markers", () -> assertThat(readableBy(OWNER))
                .contains("{key-" + MARKER, "hot-" + MARKER, "subject-" + MARKER));
        assertThat(readableBy(CURIOUS))
                .contains("curious:items:{own}", "all.example", "selected.example")
                .doesNotContain(MARKER);
    }

    private void plantMarkers() {
        try (Jedis redis = world.redis().connect()) {
            redis.setrange("taken:" + MARKER + ":cache-" + MARKER + ":{key-" + MARKER + "}", 100_000, MARKER);
            redis.setrange("curious:items:{own}", 100_000, "x");
        }
        world.objects().deployment(OWNER, "catalog");
        apply("""
                apiVersion: redtier.io/v1alpha1
                kind: CachePolicy
                metadata: {namespace: owner-MARKER, name: policy-MARKER, annotations: {redtier.io/empty: cache-MARKER/1}}
                spec:
                  clusterRef: SHARED
                  targetRefs: [{kind: Deployment, name: catalog}]
                  keyPrefix: "taken:MARKER:"
                  caches: {cache-MARKER: {ttl: 1h, tags: {enabled: true}}}
                  locks: {lock-MARKER: {lease: 10s}}
                """);
        apply("""
                apiVersion: redtier.io/v1alpha1
                kind: RateLimitPolicy
                metadata:
                  namespace: owner-MARKER
                  name: limits-MARKER
                  annotations: {redtier.io/quota: reset/1/limit-MARKER//subject-MARKER}
                spec:
                  clusterRef: SHARED
                  targetRefs: [{kind: Deployment, name: catalog}]
                  limits:
                    limit-MARKER:
                      algorithm: FixedWindow
                      rate: {limit: 10, window: 1m}
                      key: [{from: Header, name: x-MARKER}]
                      when: {paths: [/MARKER], headers: [{name: x-MARKER, value: MARKER}]}
                      overrides: [{subjects: [MARKER], limit: 1}]
                """);
        world.condition(OWNER, "policy-" + MARKER, "Accepted", "Accepted");
        PolicyDocument document = world.published(OWNER);
        CacheCounts counts =
                new CacheCounts(5, 4, 4, 0, 0, Map.of(), Map.of("hot-" + MARKER, 9L), 0, 0, 0, 0, 0, false);
        try (Jedis redis = world.redis().connect()) {
            redis.hset(
                    KeySchema.reportsKey(document.workload()),
                    MARKER,
                    CurrentReports.of(MARKER, 1, MARKER, MARKER, Map.of("cache-" + MARKER, counts), Map.of())
                            .write());
        }
    }

    private void useTheSharedRedis() {
        world.objects().deployment(CURIOUS, "catalog");
        world.objects().cachePolicy(CURIOUS, "own", SHARED, "curious:", "caches: {items: {ttl: 1h}}");
        world.objects().cachePolicy(CURIOUS, "taking", SHARED, "taken:", "caches: {more: {ttl: 1h}}");
        world.condition(CURIOUS, "taking", "Accepted", "Conflicted");
        world.eventually("its own keys are sampled", () -> assertThat(readableBy(CURIOUS))
                .contains("curious:items:{own}"));
    }

    /** The policy stays in effect on the shared Redis, so its status still reports the state of what it references. */
    private void referenceThePrivateRedis() {
        world.objects().redisCluster(GUESSED, "private", "noeviction", "");
        world.client()
                .resources(RedisCluster.class)
                .inNamespace(GUESSED)
                .withName("private")
                .editStatus(cluster -> {
                    cluster.getStatus().getConditions().get(0).setStatus("False");
                    cluster.getStatus().getConditions().get(0).setMessage("cannot pull the image " + MARKER);
                    return cluster;
                });
        world.objects().cachePolicy(CURIOUS, "moving", SHARED, "moving:", "caches: {moving: {ttl: 1h}}");
        world.condition(CURIOUS, "moving", "Accepted", "Accepted");
        world.objects()
                .cachePolicy(
                        CURIOUS,
                        "moving",
                        "{name: private, namespace: " + GUESSED + "}",
                        "moving:",
                        "caches: {moving: {ttl: 1h}}");
        world.condition(CURIOUS, "moving", "Accepted", "NotAllowed");
    }

    private void attachToTheGateway() {
        Map.of("HTTPRoute", "httproutes", "Gateway", "gateways")
                .forEach((kind, plural) -> apply("""
                apiVersion: apiextensions.k8s.io/v1
                kind: CustomResourceDefinition
                metadata: {name: %2$s.gateway.networking.k8s.io}
                spec:
                  group: gateway.networking.k8s.io
                  scope: Namespaced
                  names: {kind: %1$s, plural: %2$s}
                  versions:
                  - name: v1
                    served: true
                    storage: true
                    schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}
                """.formatted(kind, plural)));
        apply("""
                apiVersion: gateway.networking.k8s.io/v1
                kind: Gateway
                metadata: {namespace: markers-guessed, name: edge}
                spec:
                  listeners:
                  - {name: default, hostname: default.MARKER.example}
                  - {name: same, hostname: same.MARKER.example, allowedRoutes: {namespaces: {from: Same}}}
                  - name: others
                    hostname: others.MARKER.example
                    allowedRoutes: {namespaces: {from: Selector, selector: {matchLabels: {tier: internal}}}}
                  - name: selected
                    hostname: selected.example
                    allowedRoutes: {namespaces: {from: Selector, selector: {matchLabels: {tier: public}}}}
                  - {name: all, hostname: all.example, allowedRoutes: {namespaces: {from: All}}}
                """);
        apply("""
                apiVersion: gateway.networking.k8s.io/v1
                kind: Gateway
                metadata: {namespace: markers-guessed, name: rejecting}
                spec: {listeners: [{name: all, hostname: MARKER.example, allowedRoutes: {namespaces: {from: All}}}]}
                """);
        apply("""
                apiVersion: gateway.networking.k8s.io/v1
                kind: HTTPRoute
                metadata: {namespace: markers-curious, name: shop}
                spec: {parentRefs: [{namespace: markers-guessed, name: edge}, {namespace: markers-guessed, name: rejecting}]}
                status:
                  parents:
                  - parentRef: {namespace: markers-guessed, name: rejecting}
                    conditions: [{type: Accepted, status: "False"}]
                """);
        apply("""
                apiVersion: redtier.io/v1alpha1
                kind: RateLimitPolicy
                metadata: {namespace: markers-curious, name: edge}
                spec:
                  clusterRef: SHARED
                  targetRefs: [{group: gateway.networking.k8s.io, kind: HTTPRoute, name: shop}]
                  gateway: {pods: [{namespace: gateway}]}
                  limits:
                    per-ip: {algorithm: FixedWindow, rate: {limit: 10, window: 1m}, key: [{from: ClientIp}]}
                """);
        world.eventually(
                "the route has the hosts of its listeners",
                () -> assertThat(Serialization.asJson(curious.status("edge"))).contains("all.example"));
    }

    private void apply(String yaml) {
        curious.apply(yaml.replace("MARKER", MARKER).replace("SHARED", SHARED));
    }

    /** Returns the objects of a namespace, its metrics, and the policy documents that its Redis users can read. */
    private String readableBy(String namespace) {
        List<HasMetadata> objects = Stream.of(
                        CachePolicy.class,
                        RateLimitPolicy.class,
                        ExternalRedis.class,
                        Event.class,
                        ConfigMap.class,
                        Secret.class,
                        Deployment.class,
                        Service.class,
                        NetworkPolicy.class)
                .<HasMetadata>flatMap(
                        kind -> world.client().resources(kind).inNamespace(namespace).list().getItems().stream())
                .toList();
        Stream<String> secrets = objects.stream()
                .flatMap(
                        object -> object instanceof Secret secret ? secret.getData().values().stream() : Stream.empty())
                .map(value -> new String(Base64.getDecoder().decode(value), StandardCharsets.UTF_8));
        Stream<String> metrics = world.metrics().getMeters().stream()
                .filter(meter -> namespace.equals(meter.getId().getTag("namespace")))
                .map(meter -> meter.getId().toString());
        try (Jedis redis = world.redis().connect()) {
            return Stream.of(
                            objects.stream().map(Serialization::asJson),
                            secrets,
                            metrics,
                            redis.keys("redtier:policies:{" + namespace + "/*").stream()
                                    .map(redis::get))
                    .flatMap(texts -> texts)
                    .collect(Collectors.joining("\n"));
        }
    }
}
