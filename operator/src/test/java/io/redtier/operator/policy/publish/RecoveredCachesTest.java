package io.redtier.operator.policy.publish;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.utils.Serialization;
import io.redtier.compiler.rules.ClusterId;
import io.redtier.compiler.rules.PolicyReader;
import io.redtier.crds.policy.CachePolicy;
import io.redtier.crds.policy.RecoveryPurgeStatus;
import io.redtier.runtime.document.CacheEntry;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RecoveredCachesTest {

    private static final Instant RECOVERY = Instant.parse("2027-01-01T00:00:00Z");
    private static final CacheEntry RELOADABLE = cache("{ttl: 1h}");
    private static final CacheEntry ONLY_COPY = cache("{ttl: 1h, onRedisFailure: {mode: Fail}}");

    @Test
    void aCacheIsKeptIfOneWorkloadHoldsItsOnlyCopy() {
        RecoveredCaches caches = after(Duration.ZERO, null, RELOADABLE, ONLY_COPY);

        assertThat(caches.due()).isEmpty();
        assertThat(caches.kept()).containsExactly("carts");
    }

    @Test
    void aLaterChangeOfAKeptCacheDoesNotPurgeIt() {
        RecoveryPurgeStatus recorded = after(Duration.ZERO, null, ONLY_COPY).status(List.of());

        assertThat(after(Duration.ofMinutes(1), recorded, RELOADABLE).due()).isEmpty();
    }

    @Test
    void aNewCacheIsPurgedOnlyWhileOlderValuesCanExist() {
        assertThat(after(Duration.ofHours(1), null, RELOADABLE).due()).containsOnlyKeys("carts");
        assertThat(after(Duration.ofDays(2), null, cache("{ttl: 72h}")).due()).containsOnlyKeys("carts");
        assertThat(after(Duration.ofDays(2), null, RELOADABLE).due()).isEmpty();
    }

    private static RecoveredCaches after(Duration time, RecoveryPurgeStatus recorded, CacheEntry... versions) {
        return RecoveredCaches.of(
                new ClusterId("shop", "shop"),
                RECOVERY,
                Map.of("carts", List.of(versions)),
                recorded,
                RECOVERY.plus(time));
    }

    private static CacheEntry cache(String yaml) {
        return PolicyReader.read(Serialization.unmarshal("""
                metadata: {namespace: shop, name: catalog, uid: u}
                spec:
                  clusterRef: {name: shop}
                  targetRefs: [{kind: Deployment, name: catalog}]
                  keyPrefix: "shop:"
                  caches: {carts: %s}
                """.formatted(yaml), CachePolicy.class))
                .part()
                .caches()
                .get("carts");
    }
}
