package io.redtier.quarkus.deployment;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.quarkus.cache.CacheResult;
import io.quarkus.scheduler.FailedExecution;
import io.quarkus.scheduler.Scheduled;
import io.quarkus.scheduler.ScheduledExecution;
import io.quarkus.scheduler.Scheduler;
import io.quarkus.scheduler.SuccessfulExecution;
import io.quarkus.test.QuarkusUnitTest;
import io.redtier.runtime.CacheTtl;
import io.redtier.runtime.Locked;
import io.redtier.runtime.Redtier;
import io.redtier.runtime.lock.LeaseLock;
import io.redtier.runtime.lock.ScheduledRuns;
import io.redtier.runtime.lock.Tick;
import io.redtier.runtime.testing.Instances;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Scheduled methods under the real scheduler. The test claims ticks as a second instance would. */
class ScheduledIT {
    @RegisterExtension
    static final QuarkusUnitTest APP = RealRedis.attachTo(new QuarkusUnitTest()
            .withApplicationRoot(app -> app.addClasses(Jobs.class, RealRedis.class))
            .overrideConfigKey("quarkus.cache.type", "redtier")
            .overrideConfigKey("redtier.command-timeout", "10s")
            .overrideConfigKey("redtier.caches.tokens.ttl", "1h")
            .overrideConfigKey("redtier.locks.jobs.lease", "10s")
            .overrideConfigKey("redtier.locks.jobs.max-wait", "10s"));

    @ApplicationScoped
    public static class Jobs {
        static final List<Long> SECONDS = new CopyOnWriteArrayList<>();
        static final List<String> RUNS = new CopyOnWriteArrayList<>();
        static final List<String> ENDED = new CopyOnWriteArrayList<>();
        static volatile boolean started;

        /** Holds the ticks back until the other instance has made its claims. */
        public static class NotStarted implements Scheduled.SkipPredicate {
            @Override
            public boolean test(ScheduledExecution execution) {
                return !started;
            }
        }

        @Scheduled(identity = "cron", cron = "* * * * * ?", skipExecutionIf = NotStarted.class)
        @Locked("jobs")
        void cron(ScheduledExecution execution) {
            SECONDS.add(execution.getTrigger().getNextFireTime().getEpochSecond());
        }

        @Scheduled(identity = "taken", every = "1s", skipExecutionIf = NotStarted.class)
        @Locked("jobs")
        CompletionStage<Void> taken() {
            RUNS.add("taken");
            return CompletableFuture.completedFuture(null);
        }

        @Scheduled(identity = "free", every = "1s", skipExecutionIf = NotStarted.class)
        @Locked("jobs")
        CompletionStage<Void> free() {
            RUNS.add("free");
            return CompletableFuture.completedFuture(null);
        }

        @CacheResult(cacheName = "tokens")
        @CacheTtl("#result")
        Duration token(String client) {
            return Duration.ofMinutes(5);
        }

        void succeeded(@Observes SuccessfulExecution event) {
            ENDED.add(event.getExecution().getTrigger().getId());
        }

        void failed(@Observes FailedExecution event) {
            ENDED.add("failed");
        }
    }

    @Inject
    Redtier redtier;

    @Inject
    Jobs jobs;

    @Inject
    Scheduler scheduler;

    @Test
    void ticksOfAnotherInstanceAreSkippedWithoutAnError() {
        Instances.awaitConnected(redtier);
        ScheduledRuns other = new ScheduledRuns(name -> (LeaseLock) redtier.lock(name));
        String prefix = Jobs.class.getName() + ".";
        other.begin("jobs", "-", Tick.ofFixedRate(prefix + "taken", Duration.ofHours(1)))
                .orElseThrow()
                .end();
        Instant now = Instant.now();
        for (long second = now.getEpochSecond() / 2 * 2; second < now.getEpochSecond() + 180; second += 2) {
            other.begin("jobs", "-", Tick.ofCron(prefix + "cron", now, Instant.ofEpochSecond(second)))
                    .orElseThrow()
                    .end();
        }

        Jobs.started = true;
        eventually()
                .until(() -> Jobs.ENDED.stream().filter("cron"::equals).count() > Jobs.SECONDS.size() + 1
                        && !Jobs.SECONDS.isEmpty()
                        && Jobs.ENDED.containsAll(List.of("taken", "free")));
        scheduler.pause();

        assertThat(Jobs.ENDED).doesNotContain("failed");
        assertThat(Jobs.RUNS).contains("free").doesNotContain("taken");
        jobs.taken().toCompletableFuture().join();
        assertThat(Jobs.RUNS).as("after a direct call").contains("taken");
    }

    @Test
    void aCachedResultHasItsOwnTtl() {
        Instances.awaitConnected(redtier);
        jobs.token("shop");
        assertThat(redtier.cache("tokens", Object.class).explain("shop").ttl())
                .isBetween(Duration.ofMinutes(4), Duration.ofMinutes(5));
    }
}
