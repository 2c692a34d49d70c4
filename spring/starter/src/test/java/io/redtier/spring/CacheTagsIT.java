package io.redtier.spring;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.redtier.runtime.CacheTags;
import io.redtier.runtime.InvalidateTags;
import io.redtier.runtime.testing.OneRedis;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import javax.cache.annotation.CacheResult;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.cache.annotation.CachePut;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionSynchronizationUtils;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** {@link CacheTags} and {@link InvalidateTags} on Spring beans. */
class CacheTagsIT {
    @RegisterExtension
    static final OneRedis REDIS = new OneRedis();

    private static final AtomicInteger LOADS = new AtomicInteger();

    record Item(long id, int load) {}

    static class Shop {
        @Cacheable(cacheNames = "a", key = "#name")
        @CacheTags({"list:{#name}", "item:{#result.id}"})
        public List<Item> list(String name, Runnable meanwhile) {
            meanwhile.run();
            return List.of(new Item(1, LOADS.incrementAndGet()), new Item(2, 0));
        }

        @Cacheable(cacheNames = "b", key = "'sync'", sync = true)
        @CacheTags("item:{#ids}")
        public Item sync(long... ids) {
            return new Item(ids[0], LOADS.incrementAndGet());
        }

        @Cacheable("b")
        @CacheTags("item:{#result.id}")
        public Mono<Item> later(long id) {
            return Mono.fromSupplier(() -> new Item(id, LOADS.incrementAndGet()));
        }

        @CachePut(cacheNames = "b", key = "'sync'")
        @CacheTags("put")
        public Item put() {
            return new Item(0, -1);
        }

        @InvalidateTags("{#tag}")
        public void change(String tag) {}

        @InvalidateTags("item:{#result}")
        public CompletableFuture<Long> changeLater(CompletableFuture<Long> change) {
            return change;
        }

        @InvalidateTags("item:{#id}")
        public Mono<Void> changeMono(long id) {
            return Mono.empty();
        }

        @InvalidateTags("item:{#result}")
        public Flux<Long> changeFlux(long id) {
            return Flux.just(7L, id);
        }
    }

    static class Typo {
        @Cacheable("a")
        @CacheTags("item:{#di}")
        public String find(String id) {
            return id;
        }
    }

    static class WithJCache {
        @CacheResult(cacheName = "a")
        @CacheTags("item:{#id}")
        public String find(String id) {
            return id;
        }
    }

    @Test
    void anInvalidatedTagDropsTheResultsOfAllCaches() {
        try (ConfigurableApplicationContext app = Applications.start(Applications.builder(REDIS.server(), Shop.class)
                .properties(
                        "redtier.caches.a.tags.enabled=true",
                        "redtier.caches.b.ttl=1h",
                        "redtier.caches.b.tags.enabled=true"))) {
            Shop shop = app.getBean(Shop.class);
            List<Supplier<Object>> reads =
                    List.of(() -> shop.list("all", () -> {}), () -> shop.sync(5, 2), () -> shop.later(2)
                            .block());
            Supplier<List<Object>> readAll =
                    () -> reads.stream().map(Supplier::get).toList();
            for (Runnable change : Arrays.<Runnable>asList(
                    () -> shop.change("item:2"),
                    () -> shop.changeLater(CompletableFuture.completedFuture(2L))
                            .join(),
                    () -> shop.changeMono(2).block(),
                    () -> shop.changeFlux(2).blockLast())) {
                List<Object> before = readAll.get();
                shop.change("item:3");
                shop.change("not valid");
                assertThat(readAll.get()).isEqualTo(before);
                change.run();
                assertThat(readAll.get()).doesNotContainAnyElementsOf(before);
            }

            shop.put();
            assertThat(shop.sync(5).load()).isEqualTo(-1);
            TransactionSynchronizationManager.initSynchronization();
            try {
                shop.change("put");
                assertThat(shop.sync(5).load()).as("before the commit").isEqualTo(-1);
                TransactionSynchronizationUtils.triggerAfterCommit();
            } finally {
                TransactionSynchronizationManager.clearSynchronization();
            }
            assertThat(shop.sync(5).load()).isPositive();

            Item beforeRollback = shop.sync(5);
            TransactionSynchronizationManager.initSynchronization();
            try {
                shop.change("item:5");
                TransactionSynchronizationUtils.triggerAfterCompletion(TransactionSynchronization.STATUS_ROLLED_BACK);
            } finally {
                TransactionSynchronizationManager.clearSynchronization();
            }
            Item afterRollback = shop.sync(5);
            assertThat(afterRollback)
                    .as("the method may have committed its own transaction")
                    .isNotEqualTo(beforeRollback);

            CompletableFuture<Long> slow = new CompletableFuture<>();
            shop.changeLater(slow).cancel(false);
            slow.complete(5L);
            eventually("invalidation after the caller gave up")
                    .until(() -> !shop.sync(5).equals(afterRollback));

            List<Item> raced = shop.list("raced", () -> shop.change("item:1"));
            assertThat(shop.list("raced", () -> {})).isNotEqualTo(raced);
            assertThat(shop.list("not valid", () -> {})).isNotEqualTo(shop.list("not valid", () -> {}));
        }
    }

    @Test
    void aMistakeInATagFailsTheStart() {
        assertThatThrownBy(() ->
                        Applications.builder(REDIS.server(), Typo.class).run().close())
                .hasStackTraceContaining("Typo.find: there is no parameter \"di\"; use #result or one of [id]");
    }

    @Test
    void tagsOnAJCacheMethodFailTheStart() {
        assertThatThrownBy(() -> Applications.builder(REDIS.server(), WithJCache.class)
                        .run()
                        .close())
                .hasStackTraceContaining("has no effect with JCache annotations");
    }
}
