package io.redtier.operator.externalredis;

import io.fabric8.kubernetes.client.utils.Serialization;
import io.redtier.compiler.routes.NamespaceRoutes;
import io.redtier.compiler.rules.Acceptance;
import io.redtier.compiler.rules.ClusterFacts;
import io.redtier.compiler.rules.KeyPrefixOwnership;
import io.redtier.compiler.rules.Policy;
import io.redtier.compiler.rules.PolicyId;
import io.redtier.compiler.rules.PolicyKind;
import io.redtier.compiler.rules.PolicyReader;
import io.redtier.compiler.rules.Resolution;
import io.redtier.compiler.rules.WorkloadInputs;
import io.redtier.crds.externalredis.ExternalRedis;
import io.redtier.crds.policy.CachePolicy;
import io.redtier.crds.policy.RateLimitPolicy;
import io.redtier.runtime.document.Workload;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Compiles policies for the Deployment shop/catalog on an ExternalRedis. */
final class ExternalPolicies {

    private ExternalPolicies() {}

    /** Compiles a CachePolicy with these entries, and a RateLimitPolicy with the limits one and two. */
    static Resolution resolve(ExternalRedis external, String entries) {
        return resolve(external, entries, """
                limits:
                  one: {algorithm: TokenBucket, rate: {limit: 1, window: 24h}, key: [{from: ClientIp}]}
                  two: {algorithm: TokenBucket, rate: {limit: 99, window: 24h}, key: [{from: Header, name: X-User}]}
                """);
    }

    /** Compiles a CachePolicy and a RateLimitPolicy with these entries. */
    static Resolution resolve(ExternalRedis external, String entries, String limits) {
        ExternalRedis inShop = Serialization.clone(external);
        inShop.getMetadata().setNamespace("shop");
        ClusterFacts facts = ClusterFacts.of(inShop);
        List<Policy> policies = List.of(
                PolicyReader.read(policy("data", external, "keyPrefix: \"catalog:\"\n" + entries, CachePolicy.class)),
                PolicyReader.read(policy("limits", external, limits, RateLimitPolicy.class)));
        return new KeyPrefixOwnership()
                .decide(new WorkloadInputs(
                        new Workload("shop", "Deployment", "catalog"),
                        new WorkloadInputs.Presence(true, Set.of()),
                        policies,
                        Map.of(facts.id(), facts),
                        policies,
                        Map.of(),
                        null,
                        NamespaceRoutes.NONE));
    }

    /** Returns the verdict on the CachePolicy. */
    static Acceptance verdict(Resolution resolution) {
        return resolution
                .decisions()
                .get(new PolicyId(PolicyKind.CACHE, "shop", "data"))
                .acceptance();
    }

    /** Returns the verdict on the RateLimitPolicy. */
    static Acceptance verdictOnLimits(Resolution resolution) {
        return resolution
                .decisions()
                .get(new PolicyId(PolicyKind.RATE_LIMIT, "shop", "limits"))
                .acceptance();
    }

    private static <T> T policy(String name, ExternalRedis external, String entries, Class<T> type) {
        String head = """
                metadata: {namespace: shop, name: %s}
                spec:
                  clusterRef: {kind: ExternalRedis, name: %s}
                  targetRefs: [{kind: Deployment, name: catalog}]
                """.formatted(name, external.getMetadata().getName());
        return Serialization.unmarshal(head + entries.indent(2), type);
    }
}
