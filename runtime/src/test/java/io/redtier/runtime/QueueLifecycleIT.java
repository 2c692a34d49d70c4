package io.redtier.runtime;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.runtime.contract.KeySchema;
import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.document.PolicyDocuments;
import io.redtier.runtime.document.QueueEntry;
import io.redtier.runtime.testing.Documents;
import io.redtier.runtime.testing.Instances;
import io.redtier.runtime.testing.OneRedis;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import redis.clients.jedis.Jedis;

/** Workers that stop, and listeners whose queue moves. */
@Timeout(300)
class QueueLifecycleIT {
    @RegisterExtension
    static final OneRedis REDIS = new OneRedis();

    private static PolicyDocument document(String keyPrefix, Duration timeout) {
        QueueEntry.Backoff backoff = new QueueEntry.Backoff(Duration.ofMillis(100), 1, Duration.ofMillis(100));
        QueueEntry mails = new QueueEntry(
                Documents.CLUSTER,
                "shop/catalog",
                keyPrefix,
                1,
                3,
                backoff,
                Duration.ofMinutes(1),
                Duration.ofHours(1),
                QueueEntry.DEFAULT_MAX_DEAD_LETTERS,
                false,
                null,
                timeout);
        return Documents.queues(Documents.standalone(REDIS.server().address()), Map.of("mails", mails));
    }

    private static Redtier redtier(PolicyDocument document) {
        Redtier redtier = Instances.patient().document(document).build();
        Instances.awaitConnected(redtier);
        return redtier;
    }

    @Test
    void stoppingWorkersStillInterruptASilentHandler() throws InterruptedException {
        try (Redtier redtier = redtier(document("stopping:", Duration.ofSeconds(1)))) {
            Queue<String> mails = redtier.queue("mails", String.class);
            mails.add(NewJob.of("ann").withId("1"));
            CountDownLatch running = new CountDownLatch(1);
            Workers workers = mails.work(job -> {
                running.countDown();
                new CountDownLatch(1).await();
            });
            running.await();
            long before = System.nanoTime();

            workers.stop(Duration.ofSeconds(60));

            assertThat(Duration.ofNanos(System.nanoTime() - before)).isLessThan(Duration.ofSeconds(59));
            assertThat(mails.job("1").orElseThrow().state()).isNotEqualTo(JobInfo.State.Running);
        }
    }

    @Test
    void aJobUsesTheLibraryUntilTheShutdownTimeout() throws InterruptedException {
        CountDownLatch running = new CountDownLatch(1);
        List<String> results = new CopyOnWriteArrayList<>();
        try (Redtier redtier = Instances.patient()
                .workerShutdownTimeout(Duration.ofMinutes(1))
                .declaredPolicies(Map.of(
                        "redtier.redis.address", REDIS.server().address(),
                        "redtier.queues.mails.visibility-timeout", "1m",
                        "redtier.locks.outbox.lease", "1m"))
                .build()) {
            Instances.awaitConnected(redtier);
            Queue<String> mails = redtier.queue("mails", String.class);
            mails.add("ann");
            mails.work(job -> {
                running.countDown();
                // Longer than the default timeout.
                Thread.sleep(10_500);
                redtier.asyncLock("outbox").acquire("1").toCompletableFuture().get();
                results.add(job.payload());
            });
            running.await();
        }
        assertThat(results).containsExactly("ann");
    }

    @Test
    void aListenerFollowsItsQueueToAnotherKeyPrefix() {
        List<String> completed = new CopyOnWriteArrayList<>();
        AtomicInteger subscriptions = new AtomicInteger();
        try (Redtier redtier = redtier(document("before:", Duration.ofMinutes(1)));
                Jedis redis = REDIS.server().connect()) {
            Queue<String> mails = redtier.queue("mails", String.class);
            mails.onEvent(event -> completed.add(event.id()), subscriptions::incrementAndGet);
            eventually().until(subscriptions::get, actual -> actual == 1);

            String key = KeySchema.policyKey(Documents.WORKLOAD);
            redis.set(
                    key.getBytes(StandardCharsets.UTF_8),
                    PolicyDocuments.write(
                            document("after:", Duration.ofMinutes(1)).withGeneration(2)));
            eventually().until(() -> {
                redis.publish(key, "2");
                return subscriptions.get() == 2;
            });
            redis.del(key);
            mails.add(NewJob.of("ann").withId("moved"));
            mails.work(job -> {});

            eventually().until(() -> completed, actual -> actual.contains("moved"));
        }
    }
}
