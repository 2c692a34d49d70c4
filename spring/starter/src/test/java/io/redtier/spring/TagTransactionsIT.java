package io.redtier.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.redtier.runtime.CacheTags;
import io.redtier.runtime.InvalidateTags;
import io.redtier.testredis.RedisServers;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntSupplier;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.Ordered;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.annotation.Isolation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.AbstractPlatformTransactionManager;
import org.springframework.transaction.support.DefaultTransactionStatus;
import reactor.core.publisher.Mono;

/** Tags in methods that fail, and in transactions. */
class TagTransactionsIT {
    private static final AtomicInteger LOADS = new AtomicInteger();
    private static final AtomicInteger COMMITS = new AtomicInteger();
    private static RedisServers servers;
    private static ConfigurableApplicationContext app;
    private static Prices prices;

    /** Transactions begin before the cache is read. */
    @EnableTransactionManagement(order = Ordered.LOWEST_PRECEDENCE - 1)
    static class CountingTransactions extends AbstractPlatformTransactionManager {
        @Override
        protected Object doGetTransaction() {
            return new Object();
        }

        @Override
        protected void doBegin(Object transaction, TransactionDefinition definition) {}

        @Override
        protected void doCommit(DefaultTransactionStatus status) {
            COMMITS.incrementAndGet();
        }

        @Override
        protected void doRollback(DefaultTransactionStatus status) {}
    }

    static class Prices {
        @Cacheable("a")
        @CacheTags("price:{#id}")
        public int read(int id) {
            return LOADS.incrementAndGet();
        }

        @Cacheable(cacheNames = "a", sync = true)
        @CacheTags("price:{#id}")
        public int readOnce(int id) {
            return LOADS.incrementAndGet();
        }

        @Cacheable("a")
        @CacheTags("price:{#id}")
        @Transactional(isolation = Isolation.REPEATABLE_READ)
        public int readInOwnSnapshot(int id) {
            return LOADS.incrementAndGet();
        }

        @Transactional(isolation = Isolation.REPEATABLE_READ)
        public int inSnapshot(IntSupplier work) {
            return work.getAsInt();
        }

        @Transactional(isolation = Isolation.READ_COMMITTED)
        public int withoutSnapshot(IntSupplier work) {
            return work.getAsInt();
        }

        @Transactional
        @InvalidateTags({"price:{#id}", "price:{#result}"})
        public int raise(int id) throws IOException {
            throw new IOException("the mail server is down");
        }

        @InvalidateTags("price:{#id}")
        public CompletableFuture<Void> raiseLater(int id) {
            return CompletableFuture.failedFuture(new IOException());
        }

        @InvalidateTags("price:{#id}")
        public Mono<Void> raiseReactively(int id) {
            return Mono.error(new IOException());
        }

        @InvalidateTags("price:{#unreadable}")
        public void raiseAny(Object unreadable) throws IOException {
            throw new IOException();
        }
    }

    @BeforeAll
    static void start() {
        servers = new RedisServers();
        app = Applications.start(Applications.builder(servers.primary(), CountingTransactions.class, Prices.class)
                .properties("redtier.caches.a.tags.enabled=true"));
        prices = app.getBean(Prices.class);
    }

    @AfterAll
    static void stop() throws IOException {
        app.close();
        servers.close();
    }

    @Test
    void aCommitAfterACheckedExceptionInvalidates() {
        int before = prices.read(1);
        int commits = COMMITS.get();

        assertThatThrownBy(() -> prices.raise(1)).isInstanceOf(IOException.class);

        assertThat(COMMITS).hasValue(commits + 1);
        assertThat(prices.read(1)).isNotEqualTo(before);
    }

    @Test
    void aFailedAsynchronousMethodInvalidates() {
        for (Runnable raise : List.<Runnable>of(() -> prices.raiseLater(2).join(), () -> prices.raiseReactively(2)
                .block())) {
            int before = prices.read(2);

            assertThatThrownBy(raise::run).hasCauseInstanceOf(IOException.class);

            assertThat(prices.read(2)).isNotEqualTo(before);
        }
    }

    @Test
    void aFailedInvalidationDoesNotHideTheExceptionOfTheMethod() {
        assertThatThrownBy(() -> prices.raiseAny(new Object()))
                .isInstanceOfSatisfying(
                        IOException.class, e -> assertThat(e.getSuppressed()).hasSize(1));
    }

    @Test
    void aResultFromTheSnapshotOfACallerIsNotStored() {
        for (IntSupplier read : List.<IntSupplier>of(() -> prices.read(3), () -> prices.readOnce(4))) {
            int fromSnapshot = prices.inSnapshot(read);
            int current = read.getAsInt();

            assertThat(current).isNotEqualTo(fromSnapshot);
            assertThat(prices.inSnapshot(read)).as("a hit").isEqualTo(current);
        }
    }

    @Test
    void resultsOfOtherTransactionsAreStored() {
        assertThat(prices.withoutSnapshot(() -> prices.read(5))).isEqualTo(prices.read(5));
        assertThat(prices.readInOwnSnapshot(6)).isEqualTo(prices.read(6));
    }
}
