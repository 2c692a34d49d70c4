package io.redtier.spring.test;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.runtime.Redtier;
import io.redtier.runtime.testing.Instances;
import io.redtier.runtime.testing.OneRedis;
import io.redtier.spring.RedtierAutoConfiguration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.test.context.ContextConfiguration;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;
import org.springframework.test.context.TestContext;
import org.springframework.test.context.TestContextManager;
import org.springframework.test.context.TestPropertySource;

/** Test classes whose contexts stay in Spring's cache, and share one Redis. */
class CachedContextsIT {
    @RegisterExtension
    static final OneRedis REDIS = new OneRedis();

    record Work(Redtier redtier, List<String> jobs, List<String> changes) {}

    @ImportAutoConfiguration(RedtierAutoConfiguration.class)
    static class App {
        @Bean
        Work work(Redtier redtier) {
            Instances.awaitConnected(redtier);
            Work work = new Work(redtier, new CopyOnWriteArrayList<>(), new CopyOnWriteArrayList<>());
            redtier.queue("mail", String.class).work(job -> work.jobs().add(job.payload()));
            redtier.writeBehind("counts", String.class).flushWith(batch -> batch.changes()
                    .forEach(change -> work.changes().add(change.key())));
            return work;
        }
    }

    @ContextConfiguration(classes = App.class)
    @TestPropertySource(
            properties = {
                "redtier.command-timeout=10s",
                "redtier.queues.mail.workers=4",
                "redtier.caches.counts.ttl=1h",
                "redtier.caches.counts.strategy=write-behind",
                "redtier.caches.counts.write-behind.flush-interval=50ms"
            })
    static class First {
        @DynamicPropertySource
        static void redis(DynamicPropertyRegistry properties) {
            properties.add("redtier.redis.address", () -> REDIS.server().address());
        }
    }

    @TestPropertySource(properties = "another.context=true")
    static class Second extends First {}

    @Test
    void onlyTheContextOfTheRunningTestClassTakesWork() throws Exception {
        try {
            Work first = runAs(First.class, "a");
            runAs(Second.class, "b");
            assertThat(runAs(First.class, "c")).as("the cached context").isSameAs(first);
        } finally {
            for (Class<?> testClass : List.of(First.class, Second.class)) {
                new TestContextManager(testClass).getTestContext().markApplicationContextDirty(null);
            }
        }
    }

    private static Work runAs(Class<?> testClass, String prefix) throws Exception {
        TestContextManager manager = new TestContextManager(testClass);
        manager.beforeTestClass();
        TestContext context = manager.getTestContext();
        Work work = context.getApplicationContext().getBean(Work.class);
        work.jobs().clear();
        work.changes().clear();
        List<String> names = IntStream.range(0, 40).mapToObj(i -> prefix + i).toList();
        Redtier redtier = work.redtier();

        for (String name : names) {
            redtier.queue("mail", String.class).add(name);
            redtier.cache("counts", String.class).put(name, "1");
        }
        eventually().until(() -> {
            var jobs = redtier.queue("mail", String.class).stats();
            return jobs.waiting() + jobs.running() == 0
                    && redtier.writeBehind("counts", String.class).stats().pending() == 0;
        });

        assertThat(work.jobs()).as("jobs").containsExactlyInAnyOrderElementsOf(names);
        assertThat(work.changes()).as("changes").containsExactlyInAnyOrderElementsOf(names);
        manager.afterTestClass();
        return work;
    }
}
