package io.redtier.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.runtime.Locked;
import io.redtier.runtime.Redtier;
import io.redtier.runtime.testing.OneRedis;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.aop.framework.Advised;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.config.ScheduledTaskHolder;
import org.springframework.transaction.TransactionManager;
import org.springframework.transaction.annotation.AnnotationTransactionAttributeSource;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.interceptor.TransactionAttributeSourceAdvisor;
import org.springframework.transaction.interceptor.TransactionInterceptor;
import org.springframework.transaction.support.DefaultTransactionStatus;

/** Locked methods of an application that orders its transactions before its locks. */
class LockedInOuterTransactionIT {
    @RegisterExtension
    static final OneRedis REDIS = new OneRedis();

    @EnableScheduling
    static class Scheduling {}

    static class Jobs {
        @Locked("order")
        @Transactional(propagation = Propagation.REQUIRES_NEW)
        public void called() {}

        @Locked("order")
        @Transactional
        @Scheduled(cron = "0 0 0 29 2 *")
        public void scheduled() {}
    }

    private static boolean isHeld(ConfigurableApplicationContext app) {
        return app.getBean(Redtier.class).lock("order").explain("-").leaseLeft() != null;
    }

    @Test
    void theLockOutlastsTheCommitOfTheMethod() {
        try (ConfigurableApplicationContext app =
                Applications.start(Applications.builder(REDIS.server(), Scheduling.class, Jobs.class))) {
            List<Boolean> heldAtCommit = new ArrayList<>();
            TransactionManager manager = new ThreadBoundTransactions() {
                @Override
                protected void doCommit(DefaultTransactionStatus status) {
                    heldAtCommit.add(isHeld(app));
                }
            };
            Jobs jobs = app.getBean(Jobs.class);
            ((Advised) jobs)
                    .addAdvisor(
                            0,
                            new TransactionAttributeSourceAdvisor(
                                    new TransactionInterceptor(manager, new AnnotationTransactionAttributeSource())));

            jobs.called();
            app.getBean(ScheduledTaskHolder.class)
                    .getScheduledTasks()
                    .forEach(task -> task.getTask().getRunnable().run());

            assertThat(heldAtCommit).containsExactly(true, true);
            assertThat(isHeld(app)).isFalse();
        }
    }
}
