package io.redtier.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.runtime.testing.OneRedis;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.CachePut;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.transaction.support.TransactionTemplate;

/** Evictions in a transaction. */
class EvictionTransactionsIT {
    @RegisterExtension
    static final OneRedis REDIS = new OneRedis();

    static class Prices {
        @Cacheable(cacheNames = "a", key = "'price'")
        public String read(String row) {
            return row;
        }

        @CachePut(cacheNames = "a", key = "'price'")
        public String put(String row) {
            return row;
        }

        @CacheEvict(cacheNames = "a", key = "'price'")
        public void evict() {}

        @CacheEvict(cacheNames = "a", key = "'price'", beforeInvocation = true)
        public void evictBefore() {}

        @CacheEvict(cacheNames = "a", allEntries = true)
        public void clear() {}
    }

    @Test
    void evictsAgainWhenTheTransactionEndsUnlessItHasPutANewerValue() {
        TransactionTemplate transaction = new TransactionTemplate(new TagTransactionsIT.CountingTransactions());
        try (ConfigurableApplicationContext app = Applications.start(Applications.builder(REDIS.server(), Prices.class)
                .properties("redtier.caches.a.on-redis-failure.purge-on-overflow=true"))) {
            Prices prices = app.getBean(Prices.class);
            for (Runnable eviction : List.<Runnable>of(prices::evict, prices::evictBefore, prices::clear)) {
                prices.put("cached");
                transaction.executeWithoutResult(status -> {
                    eviction.run();
                    assertThat(CompletableFuture.supplyAsync(
                                            () -> prices.read("old"),
                                            Thread.ofPlatform().daemon()::start)
                                    .join())
                            .isEqualTo("old");
                });
                assertThat(prices.read("new")).isEqualTo("new");

                transaction.executeWithoutResult(status -> {
                    eviction.run();
                    assertThat(prices.read("uncommitted")).isEqualTo("uncommitted");
                    status.setRollbackOnly();
                });
                assertThat(prices.read("new")).isEqualTo("new");
            }

            transaction.executeWithoutResult(status -> {
                prices.evict();
                prices.put("put");
            });
            assertThat(prices.read("loaded")).isEqualTo("put");
        }
    }
}
