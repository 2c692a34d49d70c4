package io.redtier.spring;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.redtier.runtime.LockNotAcquiredException;
import io.redtier.runtime.Locked;
import io.redtier.testredis.RedisServers;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import kotlin.Unit;
import kotlin.coroutines.Continuation;
import kotlin.coroutines.EmptyCoroutineContext;
import kotlinx.coroutines.flow.Flow;
import kotlinx.coroutines.flow.FlowCollector;
import kotlinx.coroutines.flow.FlowKt;
import kotlinx.coroutines.reactor.MonoKt;
import kotlinx.coroutines.reactor.ReactorFlowKt;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.transaction.ReactiveTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.reactive.AbstractReactiveTransactionManager;
import org.springframework.transaction.reactive.GenericReactiveTransaction;
import org.springframework.transaction.reactive.TransactionSynchronizationManager;
import org.springframework.transaction.reactive.TransactionalOperator;
import org.springframework.transaction.support.DefaultTransactionDefinition;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;
import redis.clients.jedis.Jedis;

/** Locked methods in a reactive transaction of their caller. */
@Timeout(300)
class LockedReactiveTransactionsIT {
    private static RedisServers servers;
    private static Jedis redis;
    private static ConfigurableApplicationContext app;
    private static Stock stock;

    @EnableTransactionManagement
    static class Transactions extends AbstractReactiveTransactionManager {
        @Override
        protected Object doGetTransaction(TransactionSynchronizationManager current) {
            return current.isActualTransactionActive();
        }

        @Override
        protected boolean isExistingTransaction(Object transaction) {
            return (Boolean) transaction;
        }

        @Override
        protected Mono<Object> doSuspend(TransactionSynchronizationManager current, Object transaction) {
            return Mono.just(transaction);
        }

        @Override
        protected Mono<Void> doResume(TransactionSynchronizationManager current, Object transaction, Object suspended) {
            return Mono.empty();
        }

        @Override
        protected Mono<Void> doBegin(
                TransactionSynchronizationManager current, Object transaction, TransactionDefinition definition) {
            return Mono.empty();
        }

        @Override
        protected Mono<Void> doCommit(TransactionSynchronizationManager current, GenericReactiveTransaction status) {
            return Mono.empty();
        }

        @Override
        protected Mono<Void> doRollback(TransactionSynchronizationManager current, GenericReactiveTransaction status) {
            return Mono.empty();
        }
    }

    static class Stock {
        @Locked(value = "order", key = "#key")
        @Transactional
        public Mono<Void> take(String key) {
            return Mono.empty();
        }

        @Locked(value = "order", key = "#key")
        @Transactional(propagation = Propagation.REQUIRES_NEW)
        public Mono<Void> takeInOwnTransaction(String key) {
            return Mono.empty();
        }

        @Locked(value = "order", key = "#key")
        public Flow<String> takeAsFlow(String key) {
            return FlowKt.flowOf(key);
        }

        @Locked(value = "patient", key = "#key")
        public Mono<Void> await(String key, Mono<?> work) {
            return work.then();
        }
    }

    static class Suspending implements FlowCollector<String> {
        @Override
        @Locked(value = "order", key = "#p0")
        public Object emit(String key, Continuation<? super Unit> next) {
            return Unit.INSTANCE;
        }
    }

    enum Kind {
        MONO,
        FLOW,
        SUSPEND_FUNCTION;

        @SuppressWarnings("unchecked")
        Mono<Void> take(String key) {
            return switch (this) {
                case MONO -> stock.take(key);
                case FLOW ->
                    ReactorFlowKt.asFlux(stock.takeAsFlow(key), EmptyCoroutineContext.INSTANCE)
                            .then();
                case SUSPEND_FUNCTION ->
                    MonoKt.mono(EmptyCoroutineContext.INSTANCE, (scope, next) -> app.getBean(FlowCollector.class)
                                    .emit(key, next))
                            .then();
            };
        }
    }

    @BeforeAll
    static void start() {
        servers = new RedisServers();
        RedisServers.Server server = servers.primary();
        redis = server.connect();
        app = Applications.start(Applications.builder(server, Transactions.class, Stock.class, Suspending.class)
                .properties(
                        "spring.aop.proxy-target-class=false",
                        "redtier.redis.key-prefix=shop:",
                        "redtier.locks.order.lease=1h",
                        "redtier.locks.patient.lease=1h",
                        "redtier.locks.patient.max-wait=1h"));
        stock = app.getBean(Stock.class);
    }

    @AfterEach
    void everyLockIsReleased() {
        eventually().until(() -> redis.keys("shop:lock:*").isEmpty());
    }

    @AfterAll
    static void stop() throws IOException {
        app.close();
        redis.close();
        servers.close();
    }

    private static Mono<Void> in(Propagation propagation, Mono<?> work) {
        return TransactionalOperator.create(
                        app.getBean(ReactiveTransactionManager.class),
                        new DefaultTransactionDefinition(propagation.value()))
                .transactional(work)
                .then();
    }

    /** Does the work in a transaction, and returns the future whose end ends the transaction. */
    private static CompletableFuture<Void> open(Mono<?> work, CompletableFuture<Void> end) {
        CompletableFuture<Void> done = new CompletableFuture<>();
        CompletableFuture<Void> transaction = in(
                        Propagation.REQUIRED,
                        work.doOnSuccess(value -> done.complete(null))
                                .doOnError(done::completeExceptionally)
                                .then(Mono.fromFuture(end)))
                .toFuture();
        done.join();
        return transaction;
    }

    private static void assertHeld(String key) {
        assertThatThrownBy(stock.take(key)::block).isInstanceOf(LockNotAcquiredException.class);
    }

    @ParameterizedTest
    @EnumSource
    void holdsTheLockUntilTheCommitAndEntersItAgain(Kind kind) {
        CompletableFuture<Void> end = new CompletableFuture<>();
        CompletableFuture<Void> transaction = open(kind.take("a").then(kind.take("a")), end);
        assertHeld("a");
        end.complete(null);
        transaction.join();
        stock.take("a").block();
    }

    @Test
    void releasesTheLockAfterARollbackOrCancellation() {
        CompletableFuture<Void> end = new CompletableFuture<>();
        CompletableFuture<Void> failing = open(stock.take("a"), end);
        CompletableFuture<Void> canceled = open(stock.take("b"), new CompletableFuture<>());
        assertHeld("a");
        assertHeld("b");
        end.completeExceptionally(new IllegalStateException("declined"));
        assertThatThrownBy(failing::join).hasRootCauseMessage("declined");
        canceled.cancel(false);
    }

    @Test
    void anInnerTransactionEntersTheOuterLockAndReleasesItsOwn() {
        CompletableFuture<Void> end = new CompletableFuture<>();
        CompletableFuture<Void> transaction = open(
                stock.take("outer")
                        .then(stock.takeInOwnTransaction("outer"))
                        .then(stock.takeInOwnTransaction("own"))
                        .then(in(Propagation.REQUIRES_NEW, stock.take("outer").then(stock.take("inner"))))
                        .then(stock.take("later")),
                end);
        assertHeld("outer");
        assertHeld("later");
        stock.take("own").then(stock.take("inner")).block();
        end.complete(null);
        transaction.join();
    }

    @Test
    void parallelBranchesOfATransactionTakeTurns() {
        AtomicInteger sold = new AtomicInteger();
        Mono<Integer> sell =
                Mono.fromSupplier(sold::get).publishOn(Schedulers.parallel()).doOnNext(before -> sold.set(before + 1));
        in(
                        Propagation.REQUIRED,
                        Flux.range(0, 1000).flatMap(i -> stock.await("a", sell)).then())
                .block();
        assertThat(sold).hasValue(1000);
    }

    @Test
    void exactlyOneTransactionOfADeadlockFails() {
        CompletableFuture<Void> holdsA = new CompletableFuture<>();
        CompletableFuture<Void> holdsB = new CompletableFuture<>();
        List<Throwable> failures = Flux.merge(failure("a", holdsA, "b", holdsB), failure("b", holdsB, "a", holdsA))
                .collectList()
                .block();
        assertThat(failures).singleElement().satisfies(failure -> assertThat(failure)
                .isInstanceOf(LockNotAcquiredException.class)
                .hasMessageContaining("deadlock"));
    }

    private static Mono<Throwable> failure(
            String first, CompletableFuture<Void> holds, String second, CompletableFuture<Void> otherHolds) {
        return in(
                        Propagation.REQUIRED,
                        stock.await(first, Mono.fromRunnable(() -> holds.complete(null)))
                                .then(Mono.fromFuture(otherHolds))
                                .then(stock.await(second, Mono.empty())))
                .cast(Throwable.class)
                .onErrorResume(Mono::just);
    }
}
