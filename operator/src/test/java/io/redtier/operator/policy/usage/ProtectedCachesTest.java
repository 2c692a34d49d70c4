package io.redtier.operator.policy.usage;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.compiler.rules.ClusterId;
import io.redtier.operator.policy.model.DeclaredCache;
import io.redtier.operator.policy.watch.DeclaredCaches;
import io.redtier.operator.policy.watch.DeclaredCaches.OnCluster;
import io.redtier.runtime.document.CacheEntry;
import io.redtier.runtime.document.CacheEntry.OnRedisFailure;
import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.document.Workload;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ProtectedCachesTest {

    private static final String STEM = "shop:carts:";

    private ProtectedCaches record = new ProtectedCaches(Map.of());

    @Test
    void protectsForTheLongestTtlAfterTheLastInstanceHasLeftTheDocument() {
        update(0, 1, cache("web", 1, 100, OnRedisFailure.Mode.Fail));
        update(1, 2, cache("web", 2, 10, OnRedisFailure.Mode.Fail));
        assertThat(record.fields()).isEqualTo(Map.of("shop:carts: shop/Deployment/web", "100000 2 0"));
        DeclaredCache reloadable = cache("web", 3, 10, OnRedisFailure.Mode.Bypass);

        assertThat(update(1000, 2, reloadable)).containsEntry(STEM, Instant.MAX);
        assertThat(update(2000, 3, reloadable)).containsEntry(STEM, Instant.ofEpochSecond(2105));
        assertThat(update(2105, 3, reloadable)).containsKey(STEM);
        assertThat(update(2106, 3, reloadable)).isEmpty();
    }

    @Test
    void oneWorkloadProtectsTheCacheOfAll() {
        DeclaredCache failing = cache("web", 1, 10, OnRedisFailure.Mode.Fail);
        update(0, 9, failing, cache("admin", 1, 10, OnRedisFailure.Mode.Fail));

        assertThat(update(1, 9, failing, cache("admin", 2, 10, OnRedisFailure.Mode.Bypass)))
                .containsEntry(STEM, Instant.MAX);
    }

    @Test
    void anUnknownFormatStaysAndProtects() {
        record = new ProtectedCaches(Map.of("shop:carts: shop/Deployment/web", "v2"));

        assertThat(update(1000, 9)).containsEntry(STEM, Instant.MAX);
    }

    @Test
    void aDocumentProtectsBeforeItIsPublished() {
        DeclaredCache cache = cache("web", 1, 10, OnRedisFailure.Mode.Fail);
        DeclaredCaches declared = new DeclaredCaches();

        declared.publishing(
                PolicyDocument.of(cache.workload(), Map.of(), Map.of("carts", cache.entry()), Map.of(), Map.of()));

        assertThat(declared.on(ClusterId.parse("shop/redis")).protectedStems()).containsExactly(STEM);
    }

    private Map<String, Instant> update(int second, long oldestRunning, DeclaredCache... declared) {
        record = record.next(
                OnCluster.of(Set.of(declared), Set.of()),
                (workload, generation) -> oldestRunning <= generation,
                Duration.ofSeconds(5),
                Instant.ofEpochSecond(second));
        return record.ends();
    }

    private static DeclaredCache cache(String workload, long generation, int ttlSeconds, OnRedisFailure.Mode mode) {
        return new DeclaredCache(
                new Workload("shop", "Deployment", workload),
                generation,
                "carts",
                CacheEntry.builder("shop/redis", "shop:", Duration.ofSeconds(ttlSeconds))
                        .onRedisFailure(new OnRedisFailure(mode, null))
                        .build());
    }
}
