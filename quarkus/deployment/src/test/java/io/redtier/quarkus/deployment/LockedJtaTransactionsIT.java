package io.redtier.quarkus.deployment;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quarkus.narayana.jta.QuarkusTransaction;
import io.quarkus.test.QuarkusUnitTest;
import io.redtier.runtime.LockNotAcquiredException;
import io.redtier.runtime.Locked;
import io.redtier.runtime.Redtier;
import io.redtier.runtime.testing.Instances;
import jakarta.enterprise.event.Event;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.TransactionPhase;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import jakarta.transaction.Status;
import jakarta.transaction.Transaction;
import jakarta.transaction.TransactionManager;
import jakarta.transaction.Transactional;
import jakarta.transaction.Transactional.TxType;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Phaser;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Locked methods in a JTA transaction of their caller. */
@Timeout(300)
class LockedJtaTransactionsIT {
    @RegisterExtension
    static final QuarkusUnitTest APP = RealRedis.attachTo(new QuarkusUnitTest())
            .withApplicationRoot(app -> app.addClasses(Stock.class, Committed.class, RealRedis.class))
            .overrideConfigKey("redtier.command-timeout", "10s")
            .overrideConfigKey("redtier.locks.stock.lease", "1h")
            .overrideConfigKey("redtier.locks.patient.lease", "1h")
            .overrideConfigKey("redtier.locks.patient.max-wait", "1h");

    public record Committed(Runnable observer) {}

    @Singleton
    public static class Stock {
        @Locked(value = "stock", key = "#key")
        @Transactional
        void take(String key) {}

        @Locked(value = "stock", key = "#key")
        void whileLocked(String key, Runnable work) {
            work.run();
        }

        @Locked(value = "stock", key = "#key")
        @Transactional(TxType.REQUIRES_NEW)
        void takeInOwnTransaction(String key) {}

        @Locked(value = "patient", key = "#key")
        void await(int key) {}

        @Transactional
        void inTransaction(Runnable work) {
            work.run();
        }

        @Transactional(TxType.REQUIRES_NEW)
        void inNewTransaction(Runnable work) {
            work.run();
        }

        @Transactional(TxType.NOT_SUPPORTED)
        void withoutTransaction(Runnable work) {
            work.run();
        }

        void on(@Observes(during = TransactionPhase.AFTER_SUCCESS) Committed event) {
            event.observer().run();
        }
    }

    @Inject
    Stock stock;

    @Inject
    Redtier redtier;

    @Inject
    TransactionManager manager;

    @Inject
    Event<Committed> events;

    @BeforeEach
    void connect() {
        Instances.awaitConnected(redtier);
    }

    private boolean isHeld(String key) {
        return redtier.lock("stock").explain(key).leaseLeft() != null;
    }

    @Test
    void holdsTheLockUntilTheCommitAndEntersItAgain() {
        stock.inTransaction(() -> {
            stock.take("commit");
            stock.take("commit");
            assertThat(isHeld("commit")).isTrue();
        });
        assertThat(isHeld("commit")).isFalse();
    }

    @Test
    void releasesAThousandKeysAfterARollback() throws Exception {
        List<String> keys = IntStream.range(0, 1000).mapToObj(i -> "key" + i).toList();
        manager.begin();
        try {
            keys.forEach(stock::take);
            manager.setRollbackOnly();
            stock.take("key0");
            assertThat(keys).allMatch(this::isHeld);
        } finally {
            manager.rollback();
        }
        eventually().until(() -> keys.stream().noneMatch(this::isHeld));
    }

    @Test
    void anInnerScopeEntersTheOuterLockAndReleasesItsOwn() {
        Consumer<Runnable> programmatic =
                work -> QuarkusTransaction.requiringNew().run(work);
        assertEnters(programmatic, stock::inNewTransaction);
        assertEnters(programmatic, stock::withoutTransaction);
        assertEnters(stock::inTransaction, programmatic);
    }

    private void assertEnters(Consumer<Runnable> outer, Consumer<Runnable> inner) {
        outer.accept(() -> {
            stock.take("outer");
            stock.takeInOwnTransaction("outer");
            stock.takeInOwnTransaction("own");
            inner.accept(() -> {
                stock.take("outer");
                stock.take("inner");
            });
            assertThat(List.of("outer", "own", "inner"))
                    .filteredOn(this::isHeld)
                    .containsExactly("outer");
        });
        assertThat(isHeld("outer")).isFalse();
    }

    @Test
    void aTransactionThatHasLeftItsThreadStillExcludesThatThread() throws Exception {
        manager.begin();
        stock.take("left");
        Transaction left = manager.suspend();
        try {
            assertThatThrownBy(() -> stock.take("left")).isInstanceOf(LockNotAcquiredException.class);
        } finally {
            manager.resume(left);
            manager.commit();
        }
        assertThat(isHeld("left")).isFalse();
    }

    @Test
    void anObserverOfTheCommitCallsALockedMethod() {
        AtomicBoolean observed = new AtomicBoolean();
        stock.inTransaction(() -> {
            stock.take("observed");
            events.fire(new Committed(() -> {
                stock.takeInOwnTransaction("observed");
                stock.whileLocked("observed", () -> observed.set(true));
            }));
        });
        assertThat(observed).isTrue();
        assertThat(isHeld("observed")).isFalse();
    }

    @Test
    void aRollbackByAnotherThreadReleasesAllButTheLockOfARunningMethod() throws Exception {
        manager.begin();
        Transaction transaction = manager.getTransaction();
        try {
            stock.take("idle");
            assertThat(isHeld("idle")).isTrue();
            stock.whileLocked("running", () -> {
                inThread(() -> rollBack(transaction)).join();
                assertThat(isHeld("idle")).isFalse();
                assertThat(isHeld("running")).isTrue();
            });
            assertThat(isHeld("running")).isFalse();
        } finally {
            manager.suspend();
        }
    }

    @Test
    void aTimeoutReleasesTheLock() throws Exception {
        manager.setTransactionTimeout(1);
        manager.begin();
        manager.setTransactionTimeout(0);
        try {
            stock.whileLocked("timeout", () -> {});
            eventually().until(() -> !isHeld("timeout"));
            assertThat(manager.getStatus()).isNotEqualTo(Status.STATUS_ACTIVE);
        } finally {
            manager.rollback();
        }
    }

    @Test
    void exactlyOneTransactionOfADeadlockFails() {
        Phaser holding = new Phaser(2);
        List<CompletableFuture<Throwable>> failures = IntStream.range(0, 2)
                .mapToObj(i -> inThread(() -> stock.inTransaction(() -> {
                            stock.await(i);
                            holding.arriveAndAwaitAdvance();
                            stock.await(1 - i);
                        }))
                        .handle((done, failure) -> failure))
                .toList();

        assertThat(failures.stream().map(CompletableFuture::join))
                .filteredOn(failure -> failure != null)
                .singleElement()
                .satisfies(failure -> assertThat(failure).hasMessageContaining("deadlock"));
    }

    private static void rollBack(Transaction transaction) {
        try {
            transaction.rollback();
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }

    private static CompletableFuture<Void> inThread(Runnable work) {
        return CompletableFuture.runAsync(work, task -> new Thread(task).start());
    }
}
