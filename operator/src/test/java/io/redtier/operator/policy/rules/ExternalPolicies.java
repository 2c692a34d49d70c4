package io.redtier.operator.policy.rules;

import io.fabric8.kubernetes.client.utils.Serialization;
import io.redtier.crds.externalredis.ExternalRedis;

/** Compiles policies for the Deployment shop/catalog on an ExternalRedis, for the tests of other packages. */
public final class ExternalPolicies {

    private ExternalPolicies() {}

    /** Compiles a CachePolicy with these entries, and a RateLimitPolicy with the limits one and two. */
    public static Resolution resolve(ExternalRedis external, String entries) {
        String common = """
                clusterRef: {kind: ExternalRedis, name: %s}
                targetRefs: [{kind: Deployment, name: catalog}]
                """.formatted(external.getMetadata().getName());
        return Given.catalog()
                .external(external.getMetadata().getName(), fields(external.getSpec()), fields(external.getStatus()))
                .with(Given.cachePolicy("shop/data", 1, common + "keyPrefix: \"catalog:\"\n" + entries))
                .with(Given.limitPolicy("shop/limits", 1, common + """
                        limits:
                          one: {algorithm: TokenBucket, rate: {limit: 1, window: 24h}, key: [{from: ClientIp}]}
                          two: {algorithm: TokenBucket, rate: {limit: 99, window: 24h}, key: [{from: Header, name: X-User}]}
                        """))
                .resolve();
    }

    /** Returns the verdict on the CachePolicy. */
    public static Acceptance verdict(Resolution resolution) {
        return Expectations.verdict(resolution, "shop/data");
    }

    private static String fields(Object object) {
        String json = Serialization.asJson(object);
        return json.substring(1, json.length() - 1);
    }
}
