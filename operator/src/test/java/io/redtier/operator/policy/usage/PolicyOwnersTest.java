package io.redtier.operator.policy.usage;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.utils.Serialization;
import io.redtier.compiler.rules.ClusterId;
import io.redtier.compiler.rules.KeyClaim;
import io.redtier.compiler.rules.PolicyReader;
import io.redtier.crds.policy.CachePolicy;
import io.redtier.crds.policy.RateLimitPolicy;
import io.redtier.operator.usage.KeyOwners;
import io.redtier.operator.usage.Owner;
import io.redtier.runtime.contract.KeySchema;
import io.redtier.runtime.document.Workload;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

class PolicyOwnersTest {

    private static final ClusterId REDIS = new ClusterId("shop", "redis");
    private static final Workload WORKLOAD = new Workload("shop", "Deployment", "web");
    private static final String HEAD = """
            metadata: {namespace: shop, name: web}
            spec:
              clusterRef: {name: redis}
              targetRefs: [{kind: Deployment, name: web}]
            """;

    private final KeyOwners owners = PolicyOwners.on(
            REDIS,
            List.of(
                    PolicyReader.read(Serialization.unmarshal(HEAD + """
                      keyPrefix: "p:"
                      caches: {a: {ttl: 1h}, a-b: {ttl: 1h}, lock: {ttl: 1h}}
                      locks: {pay: {lease: 10s}}
                      queues: {mail: {}}
                    """, CachePolicy.class)),
                    PolicyReader.read(Serialization.unmarshal(HEAD + """
                      limits: {per-ip: {algorithm: FixedWindow, rate: {limit: 1, window: 1m}, key: [{from: ClientIp}]}}
                    """, RateLimitPolicy.class))),
            List.of(
                    new KeyClaim("shop/web", REDIS, "p:"),
                    new KeyClaim("shop/web", new ClusterId("shop", "other"), "q:")));

    @Test
    void attributesEveryKindOfKeyOfTheLibrary() {
        assertThat(part(KeySchema.cacheKey("p:", "a", "1"))).isEqualTo("Cache a");
        assertThat(part(KeySchema.cacheKey("p:", "a-b", "1"))).isEqualTo("Cache a-b");
        assertThat(part(KeySchema.cacheKey("p:", "lock", "1"))).isEqualTo("Cache lock");
        assertThat(part(KeySchema.lockKey("p:", "pay", "1"))).isEqualTo("Lock pay");
        assertThat(part(KeySchema.queueKey("p:", "mail") + ":job:1")).isEqualTo("Queue mail");
        assertThat(part(KeySchema.writeBehindKey("p:", "a", 3) + ":changes")).isEqualTo("WriteBehind a");
        assertThat(part(KeySchema.limitKey(KeySchema.limitPrefix("shop", "web", "per-ip"), "::1", "f")))
                .isEqualTo("Limit per-ip");
        assertThat(part("p:visits")).isEqualTo("Other ");
    }

    @Test
    void tellsBookkeepingFromKeysWithoutAPolicy() {
        assertThat(owner(KeySchema.policyKey(WORKLOAD))).isEqualTo(Owner.REDTIER);
        assertThat(owner(KeySchema.redisIdKey("p:", WORKLOAD))).isEqualTo(Owner.REDTIER);
        assertThat(List.of("", "p", "q:a:{1}", "rl:shop:gone:x", "zzz"))
                .allMatch(key -> owner(key).equals(Owner.NOBODY));
    }

    private Owner owner(String key) {
        return owners.ownerOf(key.getBytes(StandardCharsets.UTF_8));
    }

    private String part(String key) {
        assertThat(owner(key).policy().source()).isEqualTo("shop/web");
        return owner(key).part() + " " + owner(key).name();
    }
}
