package io.redtier.sidecar.cache;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.runtime.Lookup;
import io.redtier.runtime.document.CacheEntry.OnRedisFailure.Mode;
import io.redtier.runtime.proxy.CacheSteps;
import io.redtier.runtime.proxy.CacheSteps.Found;
import io.redtier.runtime.proxy.CacheSteps.Read;
import io.redtier.sidecar.cache.ResponseCacheEntry.PathVersion;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** The versions of paths are at most a second old, also if they are refreshed in the background. */
class PathVersionsTest {
    private final Map<String, ResponseCacheEntry> stored = new HashMap<>();
    private final List<PathVersions.Known> expiring = new ArrayList<>();
    private final CacheRule rule =
            CacheRule.of("pages", ResponseCachingPolicyTest.policy(Mode.Bypass), Set.of(), steps());
    private long millis;
    private final PathVersions versions = new PathVersions(() -> TimeUnit.MILLISECONDS.toNanos(millis));
    private boolean available = true;
    private Runnable beforeReply = () -> {};

    @SuppressWarnings("unchecked")
    private CacheSteps<ResponseCacheEntry> steps() {
        return (CacheSteps<ResponseCacheEntry>) Proxy.newProxyInstance(
                CacheSteps.class.getClassLoader(),
                new Class<?>[] {CacheSteps.class},
                (proxy, method, arguments) -> switch (method.getName()) {
                    case "findLatest" -> found((String) arguments[0]);
                    case "findAll" -> findAll((List<String>) arguments[0]);
                    case "put" -> stored.put((String) arguments[0], (ResponseCacheEntry) arguments[1]) == null;
                    default -> throw new UnsupportedOperationException(method.getName());
                });
    }

    private Found<ResponseCacheEntry> found(String key) {
        return stored.containsKey(key) ? new Found<>(stored.get(key), Lookup.Source.HIT, false) : null;
    }

    private List<Read<ResponseCacheEntry>> findAll(List<String> keys) {
        List<Read<ResponseCacheEntry>> reads =
                keys.stream().map(key -> new Read<>(found(key), available)).toList();
        beforeReply.run();
        return reads;
    }

    private String cachedAt(long time) {
        millis = time;
        return versions.cached(rule, "/a", (cacheRule, known) -> expiring.add(known));
    }

    @Test
    void aRefreshFindsTheChangeOfAnotherInstanceAndCountsFromItsStart() {
        stored.put("#/a", new PathVersion("first"));
        versions.current(rule, "/a");
        stored.put("#/a", new PathVersion("changed"));
        assertThat(cachedAt(700)).isEqualTo("first");
        assertThat(expiring).isEmpty();
        assertThat(cachedAt(790)).isEqualTo("first");
        assertThat(cachedAt(800)).isEqualTo("first");
        assertThat(expiring).hasSize(1);

        beforeReply = () -> millis += 100;
        versions.refresh(rule, expiring);

        assertThat(cachedAt(1799)).isEqualTo("changed");
        assertThat(cachedAt(1800)).isNull();
    }

    @Test
    void aVersionExpiresIfItsRefreshFails() {
        stored.put("#/a", new PathVersion("first"));
        versions.current(rule, "/a");
        cachedAt(800);
        available = false;
        versions.refresh(rule, expiring);
        assertThat(cachedAt(999)).isEqualTo("first");
        assertThat(cachedAt(1000)).isNull();

        stored.put("#/a", new PathVersion("changed"));
        assertThat(versions.current(rule, "/a")).isEqualTo("changed");
    }

    @Test
    void aRefreshDoesNotUndoAConcurrentInvalidation() {
        stored.put("#/a", new PathVersion("first"));
        versions.current(rule, "/a");
        cachedAt(800);
        beforeReply = () -> versions.renew(rule, "/a");
        versions.refresh(rule, expiring);
        assertThat(cachedAt(801)).isEqualTo(((PathVersion) stored.get("#/a")).id());
    }
}
