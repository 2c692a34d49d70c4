package io.redtier.operator.policy;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.redtier.compiler.routes.RateLimitService;
import io.redtier.crds.policy.PolicyStatus;
import io.redtier.crds.policy.RateLimitPolicy;
import io.redtier.runtime.contract.GatewayCalls;
import io.redtier.runtime.contract.InstanceReport;
import io.redtier.runtime.contract.InstanceReport.LimitCounts;
import io.redtier.runtime.contract.KeySchema;
import io.redtier.runtime.document.Features;
import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.document.PolicyDocuments;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.assertj.core.api.Assertions;
import redis.clients.jedis.Jedis;

/** Routes, their policies and the rate limit service of one namespace. */
record RouteObjects(PolicyWorld world, String namespace) {

    /** Returns the stand-in for the HTTPRoute CRD. */
    Resource<CustomResourceDefinition> httpRouteCrd() {
        return world.client()
                .apiextensions()
                .v1()
                .customResourceDefinitions()
                .load("../dev/demo/edge/httproute-crd.yaml");
    }

    static String ingressRef(String name) {
        return "{group: networking.k8s.io, kind: Ingress, name: " + name + "}";
    }

    void ingress(String name, String host) {
        apply("""
                apiVersion: networking.k8s.io/v1
                kind: Ingress
                metadata: {namespace: %s, name: %s}
                spec:
                  rules:
                  - host: %s
                    http: {paths: [{path: /api, pathType: Prefix, backend: {service: {name: app, port: {number: 80}}}}]}
                """.formatted(namespace, name, host));
    }

    void httpRoute(String name, String host) {
        apply("""
                apiVersion: gateway.networking.k8s.io/v1
                kind: HTTPRoute
                metadata: {namespace: %s, name: %s}
                spec: {parentRefs: [{name: edge}], hostnames: [%s]}
                """.formatted(namespace, name, host));
    }

    /** Applies a policy with the limit {@code per-ip}. */
    void policy(String name, String targets, String trustedProxy) {
        apply("""
                apiVersion: redtier.io/v1alpha1
                kind: RateLimitPolicy
                metadata: {namespace: %s, name: %s}
                spec:
                  clusterRef: {name: redis}
                  targetRefs: [%s]
                  gateway: {pods: [{namespace: %s}], trustedProxies: [%s]}
                  limits:
                    per-ip: {algorithm: FixedWindow, rate: {limit: 10, window: 1m}, key: [{from: ClientIp}]}
                """.formatted(namespace, name, targets, name, trustedProxy));
    }

    void apply(String yaml) {
        world.client().resource(yaml).fieldManager("kubectl").forceConflicts().serverSideApply();
    }

    Resource<RateLimitPolicy> policy(String name) {
        return world.client()
                .resources(RateLimitPolicy.class)
                .inNamespace(namespace)
                .withName(name);
    }

    PolicyStatus status(String policy) {
        return policy(policy).get().getStatus();
    }

    String condition(String policy, String type, String reason) {
        return world.condition(RateLimitPolicy.class, namespace, policy, type, reason);
    }

    /** Returns an object of the rate limit service. */
    <T extends HasMetadata> Resource<T> object(Class<T> kind) {
        return world.client().resources(kind).inNamespace(namespace).withName(RateLimitService.NAME);
    }

    /** Sets the status as the Deployment controller would, which does not run here. */
    void deploymentStatus(String json) {
        object(Deployment.class)
                .subresource("status")
                .patch(PatchContext.of(PatchType.JSON_MERGE), "{\"status\": " + json + "}");
    }

    /** Waits until the service's document in Redis passes the check, and returns the document. */
    PolicyDocument document(Consumer<PolicyDocument> check) {
        AtomicReference<PolicyDocument> checked = new AtomicReference<>();
        world.eventually("the document of the rate limit service", () -> {
            // One read per attempt, because the operator can replace or delete the document between two reads.
            checked.set(document());
            Assertions.assertThat(checked.get()).isNotNull();
            check.accept(checked.get());
        });
        return checked.get();
    }

    private PolicyDocument document() {
        try (Jedis redis = world.redis().connect()) {
            String json = redis.get(KeySchema.policyKey(RateLimitService.workload(namespace)));
            return json == null ? null : PolicyDocuments.read(json.getBytes(StandardCharsets.UTF_8));
        }
    }

    /** Writes the report of the service's only instance. */
    void report(PolicyDocument document, Map<String, LimitCounts> limits, GatewayCalls calls) {
        InstanceReport report = new InstanceReport(
                "one",
                document.generation(),
                document.revision(),
                null,
                Map.of(),
                limits,
                Set.of(),
                List.of(),
                Map.of(),
                calls,
                Features.SUPPORTED,
                Map.of(),
                List.of(),
                List.of());
        try (Jedis redis = world.redis().connect()) {
            redis.hset(KeySchema.reportsKey(document.workload()), "one", report.write());
        }
    }
}
