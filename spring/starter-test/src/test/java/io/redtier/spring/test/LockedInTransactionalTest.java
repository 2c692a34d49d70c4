package io.redtier.spring.test;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.runtime.Locked;
import io.redtier.testkit.InMemoryRedtier;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.annotation.Import;
import org.springframework.test.context.transaction.AfterTransaction;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.AbstractPlatformTransactionManager;
import org.springframework.transaction.support.DefaultTransactionStatus;

/** The transaction of a test holds its locks like any other. */
@RedtierTest
@Transactional
@Import({LockedInTransactionalTest.Payments.class, LockedInTransactionalTest.Transactions.class})
class LockedInTransactionalTest {
    static class Payments {
        @Locked(value = "payment", key = "#id")
        public void pay(String id) {}
    }

    static class Transactions extends AbstractPlatformTransactionManager {
        @Override
        protected Object doGetTransaction() {
            return new Object();
        }

        @Override
        protected void doBegin(Object transaction, TransactionDefinition definition) {}

        @Override
        protected void doCommit(DefaultTransactionStatus status) {}

        @Override
        protected void doRollback(DefaultTransactionStatus status) {}
    }

    @Autowired
    Payments payments;

    @Autowired
    InMemoryRedtier redis;

    @Test
    void entersTheLockAgainEvenAfterTheClockHasAdvanced() {
        payments.pay("7");
        payments.pay("7");
        redis.time().advance(Duration.ofHours(1));
        payments.pay("7");
        assertThat(redis.redtier().lock("payment").tryAcquire("7")).isEmpty();
    }

    @AfterTransaction
    void theRollbackReleasesTheLock() {
        redis.redtier().lock("payment").tryAcquire("7").orElseThrow().close();
    }
}
