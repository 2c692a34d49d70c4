package io.redtier.spring;

import static io.redtier.testredis.Waits.eventually;
import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import io.micrometer.context.ContextRegistry;
import io.redtier.runtime.AsyncCache;
import io.redtier.runtime.Cache;
import io.redtier.runtime.DoNotRetryException;
import io.redtier.runtime.Queue;
import io.redtier.runtime.Redtier;
import io.redtier.runtime.Workers;
import io.redtier.runtime.testing.AgedValues;
import io.redtier.runtime.testing.OneRedis;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;
import org.slf4j.MDC;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.task.TaskDecorator;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.web.context.request.RequestAttributes;
import org.springframework.web.context.request.RequestContextHolder;
import org.springframework.web.context.request.ServletRequestAttributes;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** Loads on the library's threads, in an app that propagates its tenant with Micrometer and its user with a decorator. */
@Timeout(300)
class ContextPropagationIT {
    @RegisterExtension
    static final OneRedis REDIS = new OneRedis();

    private static final ThreadLocal<String> TENANT = new ThreadLocal<>();
    private static final ThreadLocal<String> USER = new ThreadLocal<>();
    private static final String OF_CALLER = "north ada request transaction [session]";
    private static final String IN_BACKGROUND = "north ada []";
    private static ConfigurableApplicationContext app;
    private static Redtier redtier;

    /** Copies more than is safe, requires a request, and clears the thread instead of restoring it. */
    static class CopyingEverything implements TaskDecorator {
        @Override
        public Runnable decorate(Runnable task) {
            String user = USER.get();
            RequestAttributes request = RequestContextHolder.currentRequestAttributes();
            return () -> {
                enter(user, request);
                try {
                    task.run();
                } finally {
                    leave();
                }
            };
        }
    }

    static class Prices {
        @Cacheable("a")
        public CompletableFuture<String> plain(String key) {
            return completedFuture(context());
        }

        @Cacheable(cacheNames = "a", sync = true)
        public CompletableFuture<String> synced(String key) {
            return completedFuture(context());
        }

        @Cacheable(cacheNames = "a", sync = true)
        public CompletableFuture<String> slow(CompletableFuture<String> query) {
            return query;
        }
    }

    private static void enter(String user, RequestAttributes request) {
        USER.set(user);
        RequestContextHolder.setRequestAttributes(request);
        TransactionSynchronizationManager.setActualTransactionActive(true);
        TransactionSynchronizationManager.bindResource("session", "open");
    }

    private static void leave() {
        USER.remove();
        RequestContextHolder.resetRequestAttributes();
        TransactionSynchronizationManager.clear();
        TransactionSynchronizationManager.unbindResource("session");
    }

    private static String context() {
        return TENANT.get() + " " + USER.get()
                + (RequestContextHolder.getRequestAttributes() == null ? "" : " request")
                + (TransactionSynchronizationManager.isActualTransactionActive() ? " transaction " : " ")
                + TransactionSynchronizationManager.getResourceMap().keySet();
    }

    @BeforeAll
    static void start() {
        ContextRegistry.getInstance().registerThreadLocalAccessor("tenant", TENANT);
        app = Applications.start(Applications.builder(REDIS.server(), CopyingEverything.class, Prices.class)
                .properties(
                        "redtier.caches.a.load-limit.max-concurrent=1",
                        "redtier.caches.a.load-limit.queue-timeout=100s",
                        "redtier.caches.ahead.ttl=1h",
                        "redtier.caches.ahead.strategy=refresh-ahead",
                        "redtier.caches.ahead.refresh-ahead.threshold=30m",
                        "redtier.caches.ahead.warm-up.enabled=true",
                        "redtier.caches.behind.ttl=1h",
                        "redtier.caches.behind.strategy=write-behind",
                        "redtier.queues.mails.workers=1",
                        "redtier.queues.doomed.workers=1"));
        redtier = app.getBean(Redtier.class);
    }

    @AfterAll
    static void stop() {
        ContextRegistry.getInstance().removeThreadLocalAccessor("tenant");
        app.close();
    }

    @BeforeEach
    void beginRequest() {
        TENANT.set("north");
        enter("ada", new ServletRequestAttributes(new MockHttpServletRequest()));
    }

    @AfterEach
    void endRequest() {
        TENANT.remove();
        leave();
    }

    private static String refreshed(Callable<String> read) {
        return eventually().pollInSameThread().until(read, value -> !value.equals("old"));
    }

    private static String load(AsyncCache<String> cache, String key) {
        return cache.get(key, same -> completedFuture(context()))
                .toCompletableFuture()
                .join()
                .value();
    }

    @Test
    void aRefreshHasTheTenantButNoRequestOrTransaction() {
        Cache<String> cache = redtier.cache("ahead", String.class);
        cache.putAll(Map.of("one", "old", "bulk", "old", "async", "old"));
        AgedValues.age(REDIS.server(), "ahead", "one", "bulk", "async");

        assertThat(refreshed(() -> cache.get("one", key -> context()).value())).isEqualTo(IN_BACKGROUND);
        assertThat(refreshed(() -> cache.getAll(List.of("bulk"), keys -> Map.of("bulk", context()))
                        .get("bulk")
                        .value()))
                .isEqualTo(IN_BACKGROUND);
        assertThat(refreshed(() -> load(redtier.asyncCache("ahead", String.class), "async")))
                .isEqualTo(IN_BACKGROUND);
    }

    @Test
    void aWarmUpHasTheTenantButNoRequestOrTransaction() {
        Cache<String> cache = redtier.cache("ahead", String.class);
        cache.warmUp(limit -> List.of("warm"), keys -> Map.of("warm", context()))
                .join();
        assertThat(cache.get("warm", key -> "cold").value()).isEqualTo(IN_BACKGROUND);
    }

    @ParameterizedTest
    @ValueSource(strings = {"a", "behind", "undeclared"})
    void anAsynchronousLoaderHasTheContextAndTheCallerKeepsIt(String cache) {
        assertThat(load(redtier.asyncCache(cache, String.class), "loaded")).isEqualTo(OF_CALLER);
        assertThat(context()).isEqualTo(OF_CALLER);
    }

    @Test
    void theTaggerOfAnAsynchronousLoadHasTheContext() {
        Set<String> seen = ConcurrentHashMap.newKeySet();
        AsyncCache<String> tagged = redtier.asyncCache("a", String.class).taggedBy((key, value) -> {
            seen.add(context());
            return List.of("tag");
        });
        load(tagged, "tagged");
        assertThat(seen).containsExactly(OF_CALLER);
    }

    @Test
    void aMethodThatHasWaitedForTheLoadLimitHasTheContext() {
        Prices prices = app.getBean(Prices.class);
        CompletableFuture<String> query = new CompletableFuture<>();
        CompletableFuture<String> slow = prices.slow(query);
        List<CompletableFuture<String>> waiting = List.of(prices.plain("1"), prices.synced("2"));
        assertThat(waiting).noneMatch(CompletableFuture::isDone);
        query.complete("done");
        slow.join();
        assertThat(waiting).map(CompletableFuture::join).containsOnly(OF_CALLER);
    }

    @Test
    void aMethodThatIsCalledOnAnEventLoopHasTheContext() {
        Prices prices = app.getBean(Prices.class);
        List<CompletableFuture<String>> calls = Mono.fromSupplier(() -> {
                    beginRequest();
                    try {
                        return List.of(prices.plain("3"), prices.synced("4"));
                    } finally {
                        endRequest();
                    }
                })
                .subscribeOn(Schedulers.parallel())
                .block();
        assertThat(calls).map(CompletableFuture::join).containsOnly(OF_CALLER);
    }

    @Test
    void aJobLeavesNothingForTheNextJobOfItsThread() {
        Queue<String> mails = redtier.queue("mails", String.class);
        Set<Thread> threads = ConcurrentHashMap.newKeySet();
        CompletableFuture<String> left = new CompletableFuture<>();
        try (Workers workers = mails.work(job -> {
            if (!threads.add(Thread.currentThread())) {
                left.complete(MDC.get("order") + " " + TENANT.get());
            }
            MDC.put("order", "7");
            TENANT.set("south");
        })) {
            eventually().until(() -> {
                mails.add("welcome");
                return left.isDone();
            });
        }
        assertThat(left).isCompletedWithValue("null null");
    }

    @Test
    void theLogHasTheStackTraceOfADeadJob() throws Exception {
        CompletableFuture<ILoggingEvent> logged = new CompletableFuture<>();
        AppenderBase<ILoggingEvent> appender = new AppenderBase<>() {
            @Override
            protected void append(ILoggingEvent event) {
                if (event.getThrowableProxy() != null) {
                    logged.complete(event);
                }
            }
        };
        appender.start();
        Logger logger = (Logger) LoggerFactory.getLogger("io.redtier.runtime.queue.JobRun");
        logger.addAppender(appender);
        Queue<String> doomed = redtier.queue("doomed", String.class);
        try (Workers workers = doomed.work(job -> {
            throw new DoNotRetryException("not sent", new IOException("full"));
        })) {
            doomed.add("welcome");
            ILoggingEvent event = logged.get(30, TimeUnit.SECONDS);
            assertThat(event.getLevel()).hasToString("WARN");
            assertThat(event.getThrowableProxy().getCause().getMessage()).isEqualTo("full");
        } finally {
            logger.detachAppender(appender);
        }
    }
}
