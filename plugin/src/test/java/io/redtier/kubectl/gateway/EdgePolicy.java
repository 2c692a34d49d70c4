package io.redtier.kubectl.gateway;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.redtier.runtime.document.ClusterEntry;
import io.redtier.runtime.document.GatewayEntry;
import io.redtier.runtime.document.LimitEntry;
import io.redtier.runtime.document.LimitPlans;
import io.redtier.runtime.document.Network;
import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.document.RouteEntry;
import io.redtier.runtime.document.Workload;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Builds the policy "edge" on the HTTPRoute and the Ingress "shop", and the document that the operator publishes for it. */
public final class EdgePolicy {
    static final String HOST = "shop.test";

    private static final String CLUSTER = "shop/shop";

    private final String namespace;
    private final Map<String, LimitEntry> limits = new HashMap<>();
    private final Map<String, GatewayEntry.Policy> policies = new HashMap<>();
    private final List<RouteEntry> routes = new ArrayList<>();

    public EdgePolicy(String namespace) {
        this.namespace = namespace;
    }

    /** Returns a policy with one route and one limit, which fails open. */
    public static EdgePolicy plain(String namespace) {
        return new EdgePolicy(namespace).route(HOST, "edge").limit("edge", "per-ip", new Limit());
    }

    /** The settings of one limit; by default 3 requests to /api an hour for each client address. */
    static final class Limit {
        LimitEntry.Mode mode = LimitEntry.Mode.Enforce;
        LimitEntry.Rate rate = new LimitEntry.Rate(3, Duration.ofHours(1), null);
        LimitEntry.KeyPart key = new LimitEntry.KeyPart(LimitEntry.KeyPart.Source.ClientIp, null);
        String path = "/api/**";
        List<Network> exempt = List.of();
        LimitEntry.Response response = new LimitEntry.Response(429, LimitEntry.Response.Headers.Draft);
        LimitEntry.OnRedisFailure onRedisFailure = LimitEntry.OnRedisFailure.Allow;

        Limit denying() {
            onRedisFailure = LimitEntry.OnRedisFailure.Deny;
            return this;
        }

        Limit shadow() {
            mode = LimitEntry.Mode.Shadow;
            return this;
        }

        Limit rate(long limit, Duration window, Long queueSize) {
            rate = new LimitEntry.Rate(limit, window, null, queueSize);
            return this;
        }

        Limit byHeader(String name) {
            key = new LimitEntry.KeyPart(LimitEntry.KeyPart.Source.Header, name);
            return this;
        }

        Limit on(String pattern) {
            path = pattern;
            return this;
        }

        Limit exempting(String network) {
            exempt = List.of(Network.parse(network));
            return this;
        }

        Limit rejectingWith(int status) {
            response = new LimitEntry.Response(status, LimitEntry.Response.Headers.Legacy);
            return this;
        }
    }

    EdgePolicy limit(String policy, String name, Limit limit) {
        limits.put(
                GatewayEntry.qualifiedLimit(policy, name),
                LimitEntry.builder(
                                CLUSTER,
                                "rl:" + namespace + ":" + policy + ":" + name + ":",
                                limit.rate.queueSize() == null
                                        ? LimitEntry.Algorithm.FixedWindow
                                        : LimitEntry.Algorithm.LeakyBucket,
                                limit.rate,
                                List.of(limit.key))
                        .policy(namespace + "/" + policy)
                        .mode(limit.mode)
                        .when(new LimitEntry.When(
                                List.of(limit.path),
                                List.of(),
                                List.of(),
                                List.of(),
                                limit.exempt,
                                List.of(),
                                null,
                                List.of(),
                                List.of(),
                                false))
                        .response(limit.response)
                        .onRedisFailure(limit.onRedisFailure)
                        .build());
        return this;
    }

    EdgePolicy plans(String limit, LimitPlans plans) {
        limits.compute(limit, (name, entry) -> entry.withPlans(plans, List.of()));
        return this;
    }

    EdgePolicy route(String host, String... policyNames) {
        return route(host, List.of(), policyNames);
    }

    EdgePolicy route(String host, List<RouteEntry.Match> matches, String... policyNames) {
        routes.add(new RouteEntry(
                "HTTPRoute/" + host.replace("*", "all"),
                "Gateway/traefik/public",
                List.of(host),
                matches,
                List.of(policyNames).stream()
                        .map(name -> namespace + "/" + name)
                        .toList()));
        return this;
    }

    EdgePolicy trusting(String policy, String network) {
        policies.put(namespace + "/" + policy, new GatewayEntry.Policy(List.of(Network.parse(network)), false));
        return this;
    }

    /** Returns the document of the rate limit service. */
    public PolicyDocument document(String redis) {
        return PolicyDocument.of(
                        new Workload(namespace, "RateLimitService", "gateway"),
                        Map.of(
                                CLUSTER,
                                new ClusterEntry(ClusterEntry.Mode.Standalone, List.of(redis), null, false, "")),
                        Map.of(),
                        Map.of(),
                        limits)
                .withGateway(new GatewayEntry(policies, routes))
                .withGeneration(1);
    }

    /** Returns the RateLimitPolicy with its status. The wiring reads the limits from the document. */
    public String yaml() {
        return """
            apiVersion: redtier.io/v1alpha1
            kind: RateLimitPolicy
            metadata: {name: edge, namespace: %1$s}
            spec:
              clusterRef: {name: shop}
              targetRefs:
                - {group: gateway.networking.k8s.io, kind: HTTPRoute, name: shop}
                - {group: networking.k8s.io, kind: Ingress, name: shop}
              gateway:
                pods: [{namespace: ingress, selector: {matchLabels: {app: gateway}}}]
              limits:
                per-ip: {algorithm: FixedWindow, rate: {limit: 3, window: 1h}, key: [{from: ClientIp}]}
            status:
              gateway: {host: redtier-ratelimit.%1$s.svc, clusterDomain: cluster.local, httpPort: 8080, grpcPort: 8081}
            """.formatted(namespace);
    }

    GatewayPolicy read() {
        return read(yaml());
    }

    /** Returns the policy with a GRPCRoute instead of the HTTPRoute. */
    GatewayPolicy readForGrpc() {
        return read(yaml().replace("HTTPRoute", "GRPCRoute"));
    }

    GatewayPolicy read(String policy) {
        return GatewayPolicy.of(parse(policy), List.of(document("redis:6379")));
    }

    static JsonNode parse(String yaml) {
        try {
            return new YAMLMapper().readTree(yaml);
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException(e);
        }
    }
}
