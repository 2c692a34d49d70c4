package io.redtier.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.runtime.CacheTags;
import io.redtier.runtime.InvalidateTags;
import io.redtier.runtime.testing.OneRedis;
import java.util.Map;
import java.util.function.Supplier;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.reactivestreams.Publisher;
import org.springframework.aop.framework.Advised;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.CachePut;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.annotation.AnnotationTransactionAttributeSource;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.interceptor.TransactionAttributeSourceAdvisor;
import org.springframework.transaction.interceptor.TransactionInterceptor;
import org.springframework.transaction.reactive.AbstractReactiveTransactionManager;
import org.springframework.transaction.reactive.GenericReactiveTransaction;
import org.springframework.transaction.reactive.TransactionSynchronizationManager;
import org.springframework.transaction.reactive.TransactionalOperator;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Evictions and invalidations of tags in a reactive transaction. */
class ReactiveTransactionsIT {
    @RegisterExtension
    static final OneRedis REDIS = new OneRedis();

    static class Prices {
        @Cacheable(cacheNames = "a", key = "'price'")
        @CacheTags("prices")
        public String read(String row) {
            return row;
        }

        @CachePut(cacheNames = "a", key = "'price'")
        @CacheTags("prices")
        public String put(String row) {
            return row;
        }

        @Transactional
        @CacheEvict(cacheNames = "a", key = "#result")
        public Mono<String> evict() {
            return Mono.just("price");
        }

        @Transactional
        @CacheEvict(cacheNames = "a", key = "'price'", beforeInvocation = true)
        public Flux<String> evictBefore() {
            return Flux.just("one", "two");
        }

        @Transactional
        @CacheEvict(cacheNames = "a", allEntries = true)
        public Flux<String> clear() {
            return Flux.empty();
        }

        @Transactional
        @InvalidateTags("prices")
        public Mono<Void> invalidateTag() {
            return Mono.empty();
        }
    }

    /** Runs a reader just before each commit or rollback. */
    private static final class RacingTransactions extends AbstractReactiveTransactionManager {
        private final transient Runnable reader;

        RacingTransactions(Runnable reader) {
            this.reader = reader;
        }

        @Override
        protected Object doGetTransaction(TransactionSynchronizationManager current) {
            return current.isActualTransactionActive();
        }

        @Override
        protected boolean isExistingTransaction(Object transaction) {
            return (Boolean) transaction;
        }

        @Override
        protected Mono<Void> doBegin(
                TransactionSynchronizationManager current, Object transaction, TransactionDefinition definition) {
            return Mono.empty();
        }

        @Override
        protected Mono<Void> doCommit(TransactionSynchronizationManager current, GenericReactiveTransaction status) {
            return Mono.fromRunnable(reader);
        }

        @Override
        protected Mono<Void> doRollback(TransactionSynchronizationManager current, GenericReactiveTransaction status) {
            return Mono.fromRunnable(reader);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void evictsAgainWhenTheTransactionEnds(boolean transactionOutside) {
        try (ConfigurableApplicationContext app = start()) {
            Prices prices = app.getBean(Prices.class);
            TransactionalOperator caller = addTransactions(prices, transactionOutside);
            SoftAssertions.assertSoftly(softly -> changes(prices).forEach((name, change) -> {
                Flux.defer(change).blockLast();
                softly.assertThat(prices.read("new"))
                        .as("%s, own transaction", name)
                        .isEqualTo("new");

                caller.transactional(Flux.defer(change)).blockLast();
                softly.assertThat(prices.read("new"))
                        .as("%s, caller's commit", name)
                        .isEqualTo("new");

                caller.execute(status -> Flux.defer(change).doOnComplete(status::setRollbackOnly))
                        .blockLast();
                softly.assertThat(prices.read("new"))
                        .as("%s, caller's rollback", name)
                        .isEqualTo("new");
            }));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void modeFailKeepsALaterPutButNoLoadedValue(boolean transactionOutside) {
        try (ConfigurableApplicationContext app = start("redtier.caches.a.on-redis-failure.mode=Fail")) {
            Prices prices = app.getBean(Prices.class);
            TransactionalOperator caller = addTransactions(prices, transactionOutside);
            changes(prices).forEach((name, change) -> {
                caller.transactional(Flux.defer(change).doOnComplete(() -> prices.put("put")))
                        .blockLast();
                assertThat(prices.read("loaded")).as(name).isEqualTo("put");

                caller.transactional(Flux.defer(change)).blockLast();
                assertThat(prices.read("new")).as(name).isEqualTo("new");
            });
        }
    }

    private static Map<String, Supplier<Publisher<Object>>> changes(Prices prices) {
        return Map.of(
                "key", () -> Flux.from(prices.evict()),
                "before", () -> Flux.from(prices.evictBefore()),
                "all", () -> Flux.from(prices.clear()),
                "tag", () -> Flux.from(prices.invalidateTag()));
    }

    private static ConfigurableApplicationContext start(String... properties) {
        return Applications.start(Applications.builder(REDIS.server(), Prices.class)
                .properties("redtier.caches.a.tags.enabled=true")
                .properties(properties));
    }

    private static TransactionalOperator addTransactions(Prices prices, boolean outside) {
        RacingTransactions manager = new RacingTransactions(() -> prices.read("old"));
        Advised proxy = (Advised) prices;
        proxy.addAdvisor(
                outside ? 0 : proxy.getAdvisorCount(),
                new TransactionAttributeSourceAdvisor(
                        new TransactionInterceptor(manager, new AnnotationTransactionAttributeSource())));
        return TransactionalOperator.create(manager);
    }
}
