package io.redtier.quarkus.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import io.quarkus.cache.CacheInvalidate;
import io.quarkus.cache.CacheInvalidateAll;
import io.quarkus.cache.CacheKey;
import io.quarkus.cache.CacheResult;
import io.quarkus.narayana.jta.QuarkusTransaction;
import io.quarkus.test.QuarkusUnitTest;
import io.redtier.runtime.CacheTags;
import io.redtier.runtime.InvalidateTags;
import io.redtier.runtime.Redtier;
import io.redtier.runtime.testing.Instances;
import io.smallrye.mutiny.Uni;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import jakarta.transaction.Transactional;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A row that is cached between an invalidation and the commit does not stay cached. */
class InvalidationTransactionsIT {
    @RegisterExtension
    static final QuarkusUnitTest APP = RealRedis.attachTo(new QuarkusUnitTest())
            .withApplicationRoot(app -> app.addClasses(Prices.class, RealRedis.class))
            .overrideConfigKey("quarkus.cache.type", "redtier")
            .overrideConfigKey("redtier.command-timeout", "10s")
            .overrideConfigKey("redtier.caches.prices.ttl", "1h")
            .overrideConfigKey("redtier.caches.prices.tags.enabled", "true")
            .overrideConfigKey("redtier.caches.prices.on-redis-failure.purge-on-overflow", "true");

    /** Each change caches the old row before it ends, as a concurrent reader would. */
    @Singleton
    public static class Prices {
        @CacheResult(cacheName = "prices")
        @CacheTags("price")
        String read(@CacheKey int id, String row) {
            return row;
        }

        @CacheInvalidate(cacheName = "prices")
        @CacheResult(cacheName = "prices")
        String replace(@CacheKey int id, String row) {
            return row;
        }

        @Transactional
        @CacheInvalidate(cacheName = "prices")
        void change(@CacheKey int id, String oldRow) {
            read(id, oldRow);
        }

        @CacheInvalidateAll(cacheName = "prices")
        Uni<String> changeAll(int id) {
            return Uni.createFrom().item(() -> read(id, "old"));
        }

        @CacheInvalidate(cacheName = "prices")
        CompletableFuture<String> changeLater(int id) {
            return CompletableFuture.supplyAsync(
                    () -> read(id, "old"), Thread.ofPlatform().daemon()::start);
        }

        @InvalidateTags("price")
        void changeByTag() {}
    }

    @Inject
    Prices prices;

    @Inject
    Redtier redtier;

    @BeforeEach
    void connect() {
        Instances.awaitConnected(redtier);
    }

    @Test
    void invalidatesAgainAfterTheMethod() {
        prices.change(1, "old");
        assertThat(prices.read(1, "new")).isEqualTo("new");
        prices.changeAll(1).await().indefinitely();
        assertThat(prices.read(1, "newer")).isEqualTo("newer");
        prices.changeLater(1).join();
        assertThat(prices.read(1, "newest")).isEqualTo("newest");
    }

    @Test
    void invalidatesAgainAfterTheTransactionOfACaller() {
        for (Runnable change : List.<Runnable>of(() -> prices.change(2, "old"), prices::changeByTag)) {
            QuarkusTransaction.requiringNew().run(() -> {
                change.run();
                assertThat(prices.read(2, "old")).isEqualTo("old");
            });
            assertThat(prices.read(2, "new")).isEqualTo("new");
        }
    }

    @Test
    void aReplacedValueStaysCached() {
        prices.read(3, "old");
        prices.replace(3, "new");
        assertThat(prices.read(3, "loaded")).isEqualTo("new");
    }
}
