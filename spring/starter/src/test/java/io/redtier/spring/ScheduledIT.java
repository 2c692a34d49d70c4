package io.redtier.spring;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.runtime.Locked;
import io.redtier.runtime.testing.OneRedis;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.config.ScheduledTaskHolder;
import reactor.core.publisher.Mono;

/** Two instances of an application with scheduled methods. The test fires the tasks, so it does not depend on timing. */
class ScheduledIT {
    @RegisterExtension
    static final OneRedis REDIS = new OneRedis();

    private static final String YEARLY = "0 0 0 1 1 *";
    private static final List<String> RUNS = new CopyOnWriteArrayList<>();

    @EnableScheduling
    static class Jobs {
        @Scheduled(cron = YEARLY)
        @Locked("order")
        public void cron() {
            RUNS.add("cron");
        }

        @Scheduled(fixedRate = 1, initialDelay = 1, timeUnit = TimeUnit.HOURS)
        @Locked("order")
        public int rate() {
            RUNS.add("rate");
            return 1;
        }

        @Scheduled(fixedDelayString = "${pause:1h}", initialDelayString = "PT1H")
        @Locked("order")
        public void delay() {
            RUNS.add("delay");
        }

        @Scheduled(cron = YEARLY)
        @Locked("order")
        public Mono<Void> reactive() {
            return Mono.fromRunnable(() -> RUNS.add("reactive"));
        }
    }

    static class Caller {
        private final Jobs jobs;

        Caller(Jobs jobs) {
            this.jobs = jobs;
        }

        @Scheduled(cron = YEARLY)
        public void cron() {
            jobs.cron();
        }
    }

    private static ConfigurableApplicationContext start() {
        return Applications.start(Applications.builder(REDIS.server(), Jobs.class, Caller.class)
                .properties("redtier.redis.key-prefix=scheduled:", "redtier.locks.order.max-wait=30s"));
    }

    private static void fire(ConfigurableApplicationContext app, String bean, String method) {
        app.getBean(ScheduledTaskHolder.class).getScheduledTasks().stream()
                .filter(task ->
                        task.toString().contains(bean) && task.toString().contains(method))
                .findFirst()
                .orElseThrow()
                .getTask()
                .getRunnable()
                .run();
    }

    @Test
    void eachTickRunsOnceAndOtherCallsAlwaysRun() {
        try (ConfigurableApplicationContext first = start();
                ConfigurableApplicationContext second = start()) {
            List<String> methods = List.of("cron", "rate", "delay", "reactive");
            for (String method : methods) {
                fire(first, "Jobs", method);
                eventually().until(() -> RUNS.contains(method));
                fire(second, "Jobs", method);
            }
            eventually().during(Duration.ofMillis(500)).untilAsserted(() -> assertThat(RUNS)
                    .containsExactlyElementsOf(methods));

            RUNS.clear();
            fire(first, "Jobs", "rate");
            second.getBean(Jobs.class).rate();
            fire(second, "Caller", "cron");
            second.getBean(Jobs.class).reactive().block();
            assertThat(RUNS).containsExactly("rate", "rate", "cron", "reactive");
        }
    }
}
