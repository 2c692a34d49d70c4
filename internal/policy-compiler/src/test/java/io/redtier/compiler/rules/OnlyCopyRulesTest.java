package io.redtier.compiler.rules;

import static io.redtier.compiler.rules.Expectations.assertAccepted;
import static io.redtier.compiler.rules.Expectations.assertRejected;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.crds.conditions.PolicyConditions.Accepted;
import io.redtier.crds.policy.CachePolicy;
import io.redtier.crdschema.InvalidObjectException;
import io.redtier.runtime.document.CacheEntry;
import io.redtier.runtime.document.CacheEntry.OnRedisFailure;
import org.junit.jupiter.api.Test;

class OnlyCopyRulesTest {
    private static final Policy SESSIONS = sessions("{ttl: 24h, onlyCopy: true}");

    private static Policy sessions(String cache) {
        return Given.cachePolicy("shop/login", 1, """
                clusterRef: {name: shop}
                targetRefs: [{kind: Deployment, name: catalog}]
                keyPrefix: "login:"
                caches: {sessions: %s}
                """.formatted(cache));
    }

    @Test
    void overridesTheDefaultsOfTheApiServer() throws InvalidObjectException {
        String spec = """
                keyPrefix: "login:"
                caches:
                  sessions: {onlyCopy: true}
                  spelledOut: {onlyCopy: true, ttlJitterPercent: 0, onRedisFailure: {mode: Fail}}
                  pages: {onlyCopy: false}
                """;
        PolicyDefinition kind = PolicyDefinition.of("cachepolicies", CachePolicy.class, spec, spec);

        var caches =
                kind.read(kind.schema().admit(kind.shortest(), null)).part().caches();

        CacheEntry sessions = caches.get("sessions");
        assertThat(sessions.onRedisFailure()).isEqualTo(new OnRedisFailure(OnRedisFailure.Mode.Fail, null, false));
        assertThat(sessions.ttlJitterPercent()).isZero();
        assertThat(sessions.holdsOnlyCopy()).isTrue();
        assertThat(caches.get("spelledOut")).isEqualTo(sessions);
        assertThat(caches.get("pages").onRedisFailure())
                .isEqualTo(new OnRedisFailure(OnRedisFailure.Mode.Bypass, null, true));
        assertThat(caches.get("pages").ttlJitterPercent()).isEqualTo(10);
    }

    @Test
    void isRejectedOnAnEvictingRedisWhereModeFailIsAccepted() {
        assertRejected(
                Given.catalog()
                        .cluster("shop/shop", "volatile-lru", "")
                        .with(SESSIONS)
                        .resolve(),
                "shop/login",
                Accepted.UNSAFE_EVICTION,
                "spec.caches.sessions: RedisCluster shop/shop has memory policy volatile-lru and may evict the only"
                        + " copy of a value; set policy: noeviction");
        assertAccepted(Given.catalog().safeCluster().with(SESSIONS).resolve(), "shop/login");
        assertAccepted(
                Given.catalog()
                        .cluster("shop/shop", "volatile-lru", "")
                        .with(sessions("{ttl: 24h, onRedisFailure: {mode: Fail}}"))
                        .resolve(),
                "shop/login");
    }
}
