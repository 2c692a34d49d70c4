package io.redtier.spring;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.redtier.runtime.LockHandle;
import io.redtier.runtime.LockNotAcquiredException;
import io.redtier.runtime.Locked;
import io.redtier.runtime.Redtier;
import io.redtier.testredis.RedisServers;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Phaser;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.event.TransactionalEventListener;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;
import reactor.core.publisher.Mono;
import redis.clients.jedis.Jedis;

/** Locked methods in a blocking transaction of their caller. */
@Timeout(300)
class LockedTransactionsIT {
    private static RedisServers servers;
    private static Jedis redis;
    private static ConfigurableApplicationContext app;
    private static ConfigurableApplicationContext otherInstance;
    private static Stock stock;

    record Committed(Runnable listener) {}

    static class Stock {
        @Locked(value = "order", key = "#key")
        @Transactional
        public void take(String key) {}

        @Locked(value = "order", key = "#key")
        @Transactional(propagation = Propagation.REQUIRES_NEW)
        public void takeInOwnTransaction(String key) {}

        @Locked(value = "order", key = "#key")
        @Transactional(propagation = Propagation.NOT_SUPPORTED)
        public void takeWithoutTransaction(String key) {}

        @Locked(value = "order", key = "#key")
        public CompletableFuture<Void> takeLater(String key, CompletableFuture<Void> work) {
            return work;
        }

        @Locked(value = "order", key = "#key")
        public Mono<String> takeReactively(String key) {
            return Mono.just(key);
        }

        @Locked(value = "patient", key = "#key")
        public void await(String key) {}

        @Locked(value = "renewed", key = "#key")
        public void renewed(int key) {}

        @Locked("fixed")
        public void fixed(Runnable work) {
            work.run();
        }

        @TransactionalEventListener
        public void on(Committed event) {
            event.listener().run();
        }
    }

    @BeforeAll
    static void start() {
        servers = new RedisServers();
        RedisServers.Server server = servers.primary();
        redis = server.connect();
        app = start(server);
        otherInstance = start(server);
        stock = app.getBean(Stock.class);
    }

    private static ConfigurableApplicationContext start(RedisServers.Server server) {
        return Applications.start(Applications.builder(server, ThreadBoundTransactions.class, Stock.class)
                .properties(
                        "redtier.redis.key-prefix=shop:",
                        "redtier.locks.order.lease=1h",
                        "redtier.locks.order.fencing=true",
                        "redtier.locks.patient.lease=1h",
                        "redtier.locks.patient.max-wait=1h",
                        "redtier.locks.renewed.lease=9s",
                        "redtier.locks.fixed.lease=1s",
                        "redtier.locks.fixed.renew=false"));
    }

    @AfterEach
    void everyLockIsReleased() {
        eventually().until(LockedTransactionsIT::held, Set::isEmpty);
    }

    @AfterAll
    static void stop() throws IOException {
        app.close();
        otherInstance.close();
        redis.close();
        servers.close();
    }

    private static Set<String> held() {
        return redis.keys("shop:lock:*:{*}");
    }

    private static boolean isHeld(String key) {
        return redis.exists("shop:lock:order:{" + key + "}");
    }

    private static void in(Propagation propagation, Runnable work) {
        TransactionTemplate template = new TransactionTemplate(app.getBean(PlatformTransactionManager.class));
        template.setPropagationBehavior(propagation.value());
        template.executeWithoutResult(status -> work.run());
    }

    private static void inTransaction(Runnable work) {
        in(Propagation.REQUIRED, work);
    }

    private static CompletableFuture<Void> inThread(Runnable work) {
        return CompletableFuture.runAsync(work, task -> new Thread(task).start());
    }

    @Test
    void aTransactionEndsWhileRedisHangsAndItsLockIsReleasedAfterwards() {
        RedisServers.Server hanging = servers.primary();
        try (Jedis direct = hanging.connect();
                ConfigurableApplicationContext patient =
                        Applications.start(Applications.builder(hanging, ThreadBoundTransactions.class, Stock.class)
                                .properties("redtier.locks.order.lease=1h"))) {
            CompletableFuture<Void> hangs = new CompletableFuture<>();
            CompletableFuture<Void> transaction =
                    inThread(() -> new TransactionTemplate(patient.getBean(PlatformTransactionManager.class))
                            .executeWithoutResult(status -> {
                                patient.getBean(Stock.class).take("a");
                                hanging.suspend();
                                hangs.complete(null);
                            }));
            try {
                CompletableFuture.anyOf(hangs, transaction).join();
                // A release that waited for Redis would take the command timeout of 10 s.
                assertThat(transaction).succeedsWithin(Duration.ofSeconds(9));
            } finally {
                hanging.resume();
            }
            eventually().until(() -> direct.keys("*:lock:*:{*}"), Set::isEmpty);
        }
    }

    @Test
    void holdsTheLockUntilTheCommitAndEntersItAgain() {
        inTransaction(() -> {
            stock.take("a");
            String ownerAndToken = redis.get("shop:lock:order:{a}");
            stock.take("a");
            assertThat(redis.get("shop:lock:order:{a}")).isNotNull().isEqualTo(ownerAndToken);
            assertThatThrownBy(inThread(() -> inTransaction(() -> stock.take("a")))::join)
                    .hasCauseInstanceOf(LockNotAcquiredException.class);
        });
        assertThat(isHeld("a")).isFalse();
    }

    @Test
    void releasesTheLockAfterARollback() {
        assertThatThrownBy(() -> inTransaction(() -> {
                    stock.take("a");
                    assertThat(isHeld("a")).isTrue();
                    throw new IllegalStateException("declined");
                }))
                .hasMessage("declined");
        assertThat(isHeld("a")).isFalse();
    }

    @ParameterizedTest
    @EnumSource(names = {"REQUIRES_NEW", "NOT_SUPPORTED", "NESTED"})
    void anInnerScopeEntersTheOuterLockAndKeepsItsOwnOnlyAsLongAsItsWrites(Propagation inner) {
        inTransaction(() -> {
            stock.take("outer");
            in(inner, () -> {
                stock.take("outer");
                stock.take("inner");
                assertThat(isHeld("inner")).isEqualTo(inner != Propagation.NOT_SUPPORTED);
            });
            stock.take("later");
            assertThat(isHeld("inner")).isEqualTo(inner == Propagation.NESTED);
            assertThat(isHeld("outer")).isTrue();
            assertThat(isHeld("later")).isTrue();
        });
    }

    @Test
    void aMethodThatSuspendsTheTransactionReleasesOnlyItsOwnLock() {
        inTransaction(() -> {
            stock.takeInOwnTransaction("a");
            stock.takeWithoutTransaction("b");
            assertThat(held()).isEmpty();
            stock.take("a");
            stock.takeInOwnTransaction("a");
            stock.takeWithoutTransaction("a");
            assertThat(isHeld("a")).isTrue();
        });
    }

    @Test
    void synchronizationWithoutATransactionKeepsNoLock() {
        in(Propagation.SUPPORTS, () -> {
            stock.take("a");
            assertThat(held()).isEmpty();
        });
    }

    @Test
    void callbacksAndListenersOfTheCommitCallLockedMethods() {
        List<Boolean> heldInCallbacks = new ArrayList<>();
        inTransaction(() -> {
            app.publishEvent(new Committed(() -> {
                heldInCallbacks.add(isHeld("a"));
                stock.take("a");
                heldInCallbacks.add(isHeld("a"));
            }));
            TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                @Override
                public void afterCommit() {
                    stock.take("a");
                    stock.takeInOwnTransaction("a");
                    stock.take("b");
                    heldInCallbacks.add(isHeld("a"));
                }
            });
            stock.take("a");
        });
        assertThat(heldInCallbacks).containsExactly(true, false, false);
        assertThat(held()).isEmpty();
    }

    @Test
    void aStageKeepsTheLockUntilBothItAndTheTransactionAreComplete() {
        CompletableFuture<Void> work = new CompletableFuture<>();
        inTransaction(() -> {
            stock.takeLater("a", CompletableFuture.completedFuture(null)).join();
            assertThatThrownBy(() -> otherInstance.getBean(Stock.class).takeInOwnTransaction("a"))
                    .isInstanceOf(LockNotAcquiredException.class);
            assertThat(stock.takeReactively("a").block()).isEqualTo("a");
            stock.takeLater("a", work).cancel(false);
            assertThatThrownBy(() -> stock.take("a")).isInstanceOf(LockNotAcquiredException.class);
        });
        assertThat(isHeld("a")).isTrue();
        work.complete(null);
    }

    @Test
    void anExpiredLockIsReportedAndAcquiredAgain() {
        ListAppender<ILoggingEvent> log = new ListAppender<>();
        log.start();
        Logger logger = (Logger) LoggerFactory.getLogger("io.redtier.runtime.lock");
        logger.addAppender(log);
        inTransaction(() -> {
            stock.fixed(() -> {});
            eventually().until(LockedTransactionsIT::held, Set::isEmpty);
            stock.fixed(() -> {
                eventually().until(LockedTransactionsIT::held, Set::isEmpty);
                stock.fixed(() -> {});
            });
        });
        logger.detachAppender(log);
        assertThat(log.list)
                .extracting(ILoggingEvent::getFormattedMessage)
                .anyMatch(message -> message.contains("shop:lock:fixed:{-} expired before it was released"));
    }

    @Test
    void aThousandKeysAreRenewedWithoutAThreadOrConnectionEach() {
        int threads = ManagementFactory.getThreadMXBean().getThreadCount();
        long connections = redis.clientList().lines().count();
        inTransaction(() -> {
            IntStream.range(0, 1000).forEach(stock::renewed);
            String last = "shop:lock:renewed:{999}";
            long expiry = redis.pexpireTime(last);
            assertThat(expiry).isPositive();
            eventually().until(() -> redis.pexpireTime(last) > expiry);
            assertThat(held()).hasSize(1000);
            assertThat(ManagementFactory.getThreadMXBean().getThreadCount()).isLessThan(threads + 50);
            assertThat(redis.clientList().lines().count()).isLessThan(connections + 20);
        });
    }

    /** Each transaction holds one key and waits for that of the next, with a maxWait beyond the test's timeout. */
    @ParameterizedTest
    @ValueSource(ints = {2, 3})
    void exactlyOneTransactionOfADeadlockFails(int size) {
        Phaser holding = new Phaser(size);
        List<CompletableFuture<Throwable>> failures = IntStream.range(0, size)
                .mapToObj(i -> inThread(() -> inTransaction(() -> {
                            Stock instance = (i == 0 ? otherInstance : app).getBean(Stock.class);
                            instance.await("key" + i);
                            holding.arriveAndAwaitAdvance();
                            instance.await("key" + (i + 1) % size);
                        }))
                        .handle((done, failure) -> failure))
                .toList();

        assertThat(failures.stream().map(CompletableFuture::join))
                .filteredOn(failure -> failure != null)
                .singleElement()
                .satisfies(failure -> assertThat(failure.getCause())
                        .isInstanceOf(LockNotAcquiredException.class)
                        .hasMessageContainingAll("deadlock", "\"patient\"", "same order"));
    }

    @Test
    void aLongWaitWithoutACycleSucceeds() {
        String record = "shop:lock:patient:{a}:wait1";
        CompletableFuture<Void> waiting;
        try (LockHandle owner =
                otherInstance.getBean(Redtier.class).lock("patient").acquire("b")) {
            waiting = inThread(() -> inTransaction(() -> {
                stock.await("a");
                stock.await("b");
            }));
            eventually().until(() -> redis.exists(record));
            long expiry = redis.pexpireTime(record);
            eventually().until(() -> redis.pexpireTime(record) > expiry);
            assertThat(redis.get(record)).matches("[0-9a-f-]{36}\npatient\nb");
            assertThat(owner.isHeld()).isTrue();
        }
        waiting.join();
    }
}
