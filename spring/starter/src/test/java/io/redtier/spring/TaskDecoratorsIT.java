package io.redtier.spring;

import static io.redtier.testredis.Waits.eventually;
import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.runtime.testing.OneRedis;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.task.TaskDecorator;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;
import redis.clients.jedis.Jedis;

/** Asynchronous cached methods that are called on an event loop, so that they run on the library's threads. */
@Timeout(300)
class TaskDecoratorsIT {
    @RegisterExtension
    static final OneRedis REDIS = new OneRedis();

    private final Jedis redis = REDIS.server().connect();
    private ConfigurableApplicationContext app;

    static class Counting implements TaskDecorator {
        final Queue<AtomicInteger> runs = new ConcurrentLinkedQueue<>();

        @Override
        public Runnable decorate(Runnable task) {
            AtomicInteger count = new AtomicInteger();
            runs.add(count);
            return () -> {
                count.incrementAndGet();
                task.run();
            };
        }
    }

    static class Failing implements TaskDecorator {
        @Override
        public Runnable decorate(Runnable task) {
            throw new IllegalStateException("no request");
        }
    }

    static class Prices {
        @Cacheable("a")
        public CompletableFuture<String> plain(String key) {
            return completedFuture(key);
        }

        @Cacheable(cacheNames = "a", sync = true)
        public CompletableFuture<String> synced(String key) {
            return completedFuture(key);
        }
    }

    @AfterEach
    void stop() {
        app.close();
        redis.close();
    }

    private void callTwice(Class<?>... beans) {
        app = Applications.start(Applications.builder(REDIS.server(), beans)
                .properties("redtier.caches.a.stampede-protection.lease=10m"));
        Prices prices = app.getBean(Prices.class);
        for (int round = 0; round < 2; round++) {
            // The pause keeps each call from completing before its caller has left the event loop.
            redis.clientPause(500);
            assertThat(Mono.fromSupplier(() -> List.of(prices.plain("1"), prices.synced("2")))
                            .subscribeOn(Schedulers.parallel())
                            .block())
                    .map(CompletableFuture::join)
                    .containsExactly("1", "2");
        }
        eventually().untilAsserted(() -> assertThat(app.getBean(Counting.class).runs)
                .map(AtomicInteger::get)
                .containsOnly(1));
    }

    @Test
    void eachDecoratedTaskRunsOnce() {
        callTwice(Prices.class, Counting.class);
        assertThat(redis.keys("*:a:{*}")).hasSize(2);
    }

    @Test
    void aMethodWhoseDecoratorFailedStoresNothing() {
        callTwice(Prices.class, Counting.class, Failing.class);
        eventually().untilAsserted(() -> assertThat(redis.keys("*:a:{*")).isEmpty());
    }
}
