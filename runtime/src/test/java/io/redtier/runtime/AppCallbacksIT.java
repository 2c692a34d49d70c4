package io.redtier.runtime;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.redtier.runtime.testing.AgedValues;
import io.redtier.runtime.testing.Instances;
import io.redtier.runtime.testing.OneRedis;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The application's code on the library's threads. */
@Timeout(300)
class AppCallbacksIT {
    @RegisterExtension
    static final OneRedis REDIS = new OneRedis();

    private static final ClassLoader APP = new ClassLoader(AppCallbacksIT.class.getClassLoader()) {};

    private final Map<String, Boolean> hadAppLoader = new ConcurrentHashMap<>();

    static final class Mail {
        @JsonProperty
        String to = "reader";

        final transient ClassLoader createdWith = Thread.currentThread().getContextClassLoader();
    }

    /** Only the thread that builds the instance has the app's loader, so the threads of later calls cannot inherit it. */
    private static Redtier start() {
        ClassLoader previous = Thread.currentThread().getContextClassLoader();
        Thread.currentThread().setContextClassLoader(APP);
        try {
            Redtier redtier = Instances.patient()
                    .declaredPolicies(Map.ofEntries(
                            Map.entry("redtier.redis.address", REDIS.server().address()),
                            Map.entry("redtier.redis.key-prefix", UUID.randomUUID() + ":"),
                            Map.entry("redtier.caches.ahead.ttl", "1h"),
                            Map.entry("redtier.caches.ahead.strategy", "refresh-ahead"),
                            Map.entry("redtier.caches.ahead.refresh-ahead.threshold", "30m"),
                            Map.entry("redtier.caches.ahead.warm-up.enabled", "true"),
                            Map.entry("redtier.caches.behind.ttl", "1h"),
                            Map.entry("redtier.caches.behind.strategy", "write-behind"),
                            Map.entry("redtier.caches.behind.write-behind.max-attempts", "1"),
                            Map.entry("redtier.locks.order.lease", "1s"),
                            Map.entry("redtier.locks.order.renew", "false"),
                            Map.entry("redtier.queues.mails.max-attempts", "1")))
                    .build();
            Instances.awaitConnected(redtier);
            return redtier;
        } finally {
            Thread.currentThread().setContextClassLoader(previous);
        }
    }

    /** Records the loader, and leaves another one for the next task. */
    private String called(String callback) {
        hadAppLoader.merge(callback, APP.equals(Thread.currentThread().getContextClassLoader()), Boolean::logicalAnd);
        Thread.currentThread().setContextClassLoader(APP.getParent());
        return callback;
    }

    @Test
    void everyKindOfCallbackHasTheAppsClassLoader() {
        try (Redtier redtier = start()) {
            Queue<Mail> mails = redtier.queue("mails", Mail.class);
            mails.onEvent(event -> called("event"), () -> called("subscribed"));
            mails.work(job -> {
                hadAppLoader.merge("codec", APP.equals(job.payload().createdWith), Boolean::logicalAnd);
                called("job");
            });
            redtier.redis().channel("news").subscribe(text -> called("message"));
            redtier.writeBehind("behind", String.class).flushWith(batch -> called("writer"));
            redtier.lock("order").acquire("1").onLost(() -> called("lost"));
            Cache<String> ahead = redtier.cache("ahead", String.class);
            ahead.warmUp(limit -> List.of("1"), keys -> Map.of("1", called("warm-up")))
                    .join();
            AgedValues.age(REDIS.server(), "ahead", "1");
            CompletableFuture<String> query = new CompletableFuture<>();
            CompletableFuture<String> completed = redtier.asyncCache("ahead", String.class)
                    .get("2", key -> query)
                    .thenApply(found -> called("completion"))
                    .toCompletableFuture();
            query.complete("value");

            eventually().untilAsserted(() -> {
                mails.add(new Mail());
                redtier.redis().channel("news").publish("text");
                redtier.cache("behind", String.class).put("1", "value");
                ahead.get("1", key -> called("refresh"));
                assertThat(completed).isDone();
                assertThat(hadAppLoader).hasSize(10);
            });
            assertThat(hadAppLoader).doesNotContainValue(false);
        }
    }

    @Test
    void deadLettersNameTheRootCause() {
        Exception cause = new Exception("rejected", new IOException("full"));
        try (Redtier redtier = start()) {
            Queue<Boolean> mails = redtier.queue("mails", Boolean.class);
            mails.work(job -> {
                throw job.payload() ? new DoNotRetryException("not sent", cause) : new Exception("not sent", cause);
            });
            mails.add(true);
            mails.add(false);
            WriteBehind<String> changes = redtier.writeBehind("behind", String.class);
            changes.flushWith(batch -> {
                throw new ChangeRefusedException("not written", cause);
            });
            redtier.cache("behind", String.class).put("1", "value");

            eventually()
                    .until(() -> mails.stats().dead() == 2 && changes.stats().dead() == 1);
            assertThat(mails.dead(0, 2))
                    .extracting(JobInfo::error)
                    .containsExactlyInAnyOrder(
                            "not sent; caused by java.io.IOException: full",
                            "java.lang.Exception: not sent; caused by java.io.IOException: full");
            assertThat(changes.dead(1).get(0).error()).endsWith("not written; caused by java.io.IOException: full");
        }
    }
}
