package io.redtier.spring;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.runtime.Queue;
import io.redtier.runtime.Redtier;
import io.redtier.runtime.Workers;
import io.redtier.runtime.document.PolicyDocuments;
import io.redtier.runtime.testing.Instances;
import io.redtier.runtime.testing.KeyServer;
import io.redtier.runtime.testing.OneRedis;
import io.redtier.runtime.testing.SigningKey;
import io.redtier.runtime.testing.TokenPolicies;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.boot.context.event.ApplicationStartedEvent;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.DependsOn;

/** The start and the shutdown of an application. */
class LifecycleIT {
    @RegisterExtension
    static final OneRedis REDIS = new OneRedis();

    /** Is destroyed before Redtier, as a DataSource may be. */
    @DependsOn("redtier")
    static class Database implements DisposableBean {
        final List<String> events = new CopyOnWriteArrayList<>();
        final CountDownLatch writing = new CountDownLatch(1);
        private final CountDownLatch closed = new CountDownLatch(1);

        void writeSlowly() throws InterruptedException {
            writing.countDown();
            events.add(closed.await(500, TimeUnit.MILLISECONDS) ? "failed" : "written");
        }

        @Override
        public void destroy() {
            events.add("closed");
            closed.countDown();
        }
    }

    private static ConfigurableApplicationContext start(String... properties) {
        return Applications.start(Applications.builder(REDIS.server(), Database.class)
                .properties("redtier.queues.mail.workers=1", "redtier.caches.counts.ttl=1h")
                .properties(properties));
    }

    private static Queue<String> mail(Redtier redtier) {
        return redtier.queue("mail", String.class);
    }

    private static boolean keepsJvmAlive() {
        return Thread.getAllStackTraces().keySet().stream()
                .anyMatch(thread -> thread.getName().equals("redtier-keep-alive") && !thread.isDaemon());
    }

    @ParameterizedTest
    @ValueSource(strings = {"job", "flush"})
    void runningWorkFinishesBeforeBeansAreDestroyed(String work) throws InterruptedException {
        Database database;
        try (ConfigurableApplicationContext app = start(
                "redtier.caches.counts.strategy=write-behind",
                "redtier.caches.counts.write-behind.flush-interval=50ms")) {
            database = app.getBean(Database.class);
            Redtier redtier = app.getBean(Redtier.class);
            if (work.equals("job")) {
                mail(redtier).work(job -> database.writeSlowly());
                mail(redtier).add("hello");
            } else {
                redtier.writeBehind("counts", String.class).flushWith(changes -> database.writeSlowly());
                redtier.cache("counts", String.class).put("visits", "1");
            }
            assertThat(database.writing.await(30, TimeUnit.SECONDS)).isTrue();
        }

        assertThat(database.events).containsExactly("written", "closed");
    }

    @Test
    void aStoppedContextFinishesItsJobOnceAndTakesTheNextAfterItsStart() {
        List<String> events = new CopyOnWriteArrayList<>();
        CountDownLatch proceed = new CountDownLatch(1);
        try (ConfigurableApplicationContext app = start("redtier.workers.shutdown-timeout=0s")) {
            Queue<String> mail = mail(app.getBean(Redtier.class));
            mail.work(job -> {
                events.add("began " + job.payload());
                proceed.await();
                events.add("ended " + job.payload());
            });
            mail.add("first");
            eventually().until(() -> !events.isEmpty());

            app.stop();
            mail.add("second");
            mail.work(job -> events.addAll(List.of("began " + job.payload(), "ended " + job.payload())));
            proceed.countDown();
            eventually()
                    .until(() -> events.contains("ended first") && mail.stats().running() == 0);
            assertThat(events).containsExactly("began first", "ended first");
            assertThat(mail.stats().waiting()).isOne();

            app.start();
            eventually().until(() -> events.contains("ended second"));
            assertThat(events).containsExactly("began first", "ended first", "began second", "ended second");
        }
    }

    @Test
    void aJobThatOutlastsAStopEndsBeforeBeansAreDestroyed() throws InterruptedException {
        Database database;
        try (ConfigurableApplicationContext app = start("redtier.workers.shutdown-timeout=0s")) {
            database = app.getBean(Database.class);
            Queue<String> mail = mail(app.getBean(Redtier.class));
            mail.work(job -> {
                try {
                    database.writing.countDown();
                    new CountDownLatch(1).await();
                } finally {
                    database.events.add("interrupted");
                }
            });
            mail.add("hello");
            assertThat(database.writing.await(30, TimeUnit.SECONDS)).isTrue();
            app.stop();
        }

        assertThat(database.events).containsExactly("interrupted", "closed");
    }

    @Test
    void theApplicationIsReadyOnlyWithTheKeysOfItsIssuer(@TempDir Path directory) throws IOException {
        try (KeyServer issuer = new KeyServer()) {
            String limit = "'key': [{'from': 'Claim', 'name': 'sub'}], " + TokenPolicies.jwt(issuer, "Reject");
            Files.write(
                    directory.resolve("policies.json"),
                    PolicyDocuments.write(TokenPolicies.document(REDIS.server().address(), Map.of("user", limit))));
            ApplicationListener<ApplicationEvent> recovery = event -> {
                if (event instanceof ApplicationStartedEvent) {
                    issuer.publish(SigningKey.generate("one", "ES256"));
                }
            };

            try (ConfigurableApplicationContext app = Applications.builder(REDIS.server())
                    .properties("redtier.policy-directory=" + directory)
                    .listeners(recovery)
                    .run()) {
                assertThat(app.getBean(Redtier.class).isAwaitingIssuerKeys()).isFalse();
                assertThat(issuer.requests()).isGreaterThan(1);
            }
        }
    }

    @Test
    void theShutdownTimeoutLimitsRunningJobs() throws InterruptedException {
        CountDownLatch running = new CountDownLatch(1);
        CountDownLatch finished = new CountDownLatch(1);
        try (ConfigurableApplicationContext app = start("redtier.workers.shutdown-timeout=0s")) {
            Queue<String> mail = mail(app.getBean(Redtier.class));
            mail.work(job -> {
                running.countDown();
                Thread.sleep(8000);
                finished.countDown();
            });
            mail.add("hello");
            assertThat(running.await(30, TimeUnit.SECONDS)).isTrue();
        }
        assertThat(finished.getCount()).as("the job is interrupted").isOne();
    }

    @Test
    void workersKeepTheJvmAliveUntilTheyAreClosed() {
        eventually().until(() -> !keepsJvmAlive());
        try (ConfigurableApplicationContext app = start()) {
            Queue<String> mail = mail(app.getBean(Redtier.class));
            assertThat(keepsJvmAlive()).as("without workers").isFalse();

            Workers workers = mail.work(job -> {});
            assertThat(keepsJvmAlive()).isTrue();
            workers.close();
            eventually().until(() -> !keepsJvmAlive());

            CompletableFuture<String> handled = new CompletableFuture<>();
            mail.work(job -> handled.complete(job.payload()));
            app.stop();
            app.start();
            mail.add("after a pause");
            assertThat(handled).succeedsWithin(Duration.ofSeconds(30));
            assertThat(keepsJvmAlive()).isTrue();
        }
        eventually().until(() -> !keepsJvmAlive());
    }

    @Test
    void plainJavaAndAnAppThatOptsOutAreNotKeptAlive() {
        eventually().until(() -> !keepsJvmAlive());
        Map<String, String> policies =
                Map.of("redtier.redis.address", REDIS.server().address(), "redtier.queues.mail.workers", "1");
        try (ConfigurableApplicationContext app = start("spring.main.keep-alive=false");
                Redtier plain = Instances.patient().declaredPolicies(policies).build()) {
            Instances.awaitConnected(plain);
            mail(app.getBean(Redtier.class)).work(job -> {});
            mail(plain).work(job -> {});

            assertThat(keepsJvmAlive()).isFalse();
        }
    }

    @Test
    void aNewInstanceListsAndClearsTheDeclaredCaches() {
        try (ConfigurableApplicationContext first = start("redtier.redis.key-prefix=shared:");
                ConfigurableApplicationContext second = start("redtier.redis.key-prefix=shared:")) {
            Cache used = first.getBean(CacheManager.class).getCache("a");
            used.put("42", "old");
            assertThat(used.get("42", String.class)).isEqualTo("old");
            CacheManager unused = second.getBean(CacheManager.class);

            assertThat(unused.getCacheNames()).containsExactly("a", "counts");
            unused.getCacheNames().forEach(name -> unused.getCache(name).clear());

            eventually().until(() -> used.get("42") == null);
        }
    }
}
