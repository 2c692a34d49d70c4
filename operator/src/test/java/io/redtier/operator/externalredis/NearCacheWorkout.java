package io.redtier.operator.externalredis;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.operator.policy.model.ClusterEndpoint;
import io.redtier.operator.policy.redis.RedisDocuments;
import io.redtier.runtime.AsyncCache;
import io.redtier.runtime.Cache;
import io.redtier.runtime.Lookup;
import io.redtier.runtime.Redtier;
import io.redtier.runtime.cache.handle.PolicySteps;
import io.redtier.runtime.contract.TagNames;
import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.proxy.CacheSteps;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Changes values of {@link LibraryWorkout#POLICY} in every way. The near cache of the reader must drop each of them. */
record NearCacheWorkout(Redtier writer, Redtier reader) {

    private static final Duration HOUR = Duration.ofHours(1);
    private static final Duration POLL = Duration.ofMillis(5);

    void changeInTheLibrary() {
        Cache<String> cache = writer.cache("near", String.class);
        AsyncCache<String> async = writer.asyncCache("near", String.class);
        succeeds("near", "put", key -> cache.put(key, "new"));
        succeeds("near", "putAll", key -> cache.putAll(Map.of(key, "new", "second", "new")));
        succeeds("near", "asyncPut", key -> async.put(key, "new")
                .toCompletableFuture()
                .join());
        succeeds("near", "invalidate", cache::invalidate);
        succeeds("near", "invalidateKeys", key -> cache.invalidateAll(List.of("second", key)));
        succeeds("near", "asyncInvalidate", key -> async.invalidate(key)
                .toCompletableFuture()
                .join());
        succeeds("near", "tag", key -> cache.invalidateTags(key));
        succeeds("near", "purge", key -> cache.invalidateAll());
        succeeds("near", "asyncPurge", key -> async.invalidateAll()
                .toCompletableFuture()
                .join());
        succeeds(
                "through", "write", key -> writer.cache("through", String.class).put(key, "new", (k, value) -> {}));
        responses();
    }

    /** Makes the calls of the sidecar's response cache. */
    private void responses() {
        CacheSteps<String> pages = writer.internals().cacheSteps("pages", String.class);
        assertThat(((PolicySteps<String>) pages).versions().putIfAbsent("version", "1", HOUR))
                .isEqualTo("1");
        assertThat(pages.claim("page").lease().store("body", HOUR)).isTrue();
        assertThat(pages.find("page").value()).isEqualTo("body");
        succeeds("pages", "marker", key -> pages.put(key, "new", HOUR));
        succeeds("pages", "response", pages::invalidate);
    }

    /** The operator repeats a purge that throws. */
    void changeInTheOperator(RedisDocuments documents, ClusterEndpoint endpoint, PolicyDocument document) {
        drops("near", "operatorPurge", key -> documents.startGeneration(endpoint, "catalog:", "near", HOUR));
        drops(
                "near",
                "operatorTag",
                key -> documents.invalidateTags(
                        endpoint, Map.of("near", document.caches().get("near")), TagNames.hashes(List.of(key))));
    }

    private void succeeds(String cache, String key, Predicate<String> change) {
        drops(cache, key, any -> assertThat(change.test(key)).as(key).isTrue());
    }

    /** A value with tags has its key as its tag. */
    private void drops(String name, String key, Consumer<String> change) {
        Cache<String> plain = reader.cache(name, String.class);
        Cache<String> cache = name.equals("near") ? plain.tagged(key) : plain;
        eventually("the near cache has " + key)
                .pollInterval(POLL)
                .until(() -> cache.get(key, any -> "old").source() == Lookup.Source.NEAR_HIT);
        change.accept(key);
        eventually("the near cache drops " + key).pollInterval(POLL).until(() -> "new"
                .equals(cache.get(key, any -> "new").value()));
    }
}
