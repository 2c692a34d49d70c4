package io.redtier.runtime;

import static io.redtier.runtime.testing.Documents.CLUSTER;
import static io.redtier.runtime.testing.Documents.WORKLOAD;
import static io.redtier.runtime.testing.Documents.queue;
import static io.redtier.runtime.testing.Documents.standalone;
import static io.redtier.runtime.testing.Documents.writeBehind;
import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.runtime.contract.InstanceReport;
import io.redtier.runtime.contract.KeySchema;
import io.redtier.runtime.document.LockEntry;
import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.document.PolicyDocuments;
import io.redtier.runtime.document.QueueEntry;
import io.redtier.runtime.testing.Instances;
import io.redtier.runtime.testing.OneRedis;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import redis.clients.jedis.Jedis;

/**
 * Reports to a Redis that the policies no longer name, so that the operator keeps the ACL user until all work there
 * has ended.
 */
@Timeout(300)
class RetiredRedisIT {
    private static final Duration LONG = Duration.ofMinutes(5);

    @RegisterExtension
    static final OneRedis REDIS = new OneRedis();

    /** Each kind under a prefix of its own, so that it can be told. */
    private static PolicyDocument document(String cluster, String address) {
        LockEntry lock = new LockEntry(cluster, "shop/locks", "locks:", LONG, Duration.ZERO, false, false, 0);
        QueueEntry like = queue(1, LONG);
        QueueEntry jobs = new QueueEntry(
                cluster,
                "shop/jobs",
                "jobs:",
                1,
                3,
                like.backoff(),
                like.visibilityTimeout(),
                like.keepCompleted(),
                QueueEntry.DEFAULT_MAX_DEAD_LETTERS,
                false,
                null,
                null);
        return PolicyDocument.of(
                        WORKLOAD, Map.of(cluster, standalone(address)), Map.of(), Map.of("payment", lock), Map.of())
                .withQueues(Map.of("pay", jobs));
    }

    private static PolicyDocument withChanges(String address) {
        PolicyDocument document = document(CLUSTER, address);
        return PolicyDocument.of(
                        WORKLOAD,
                        document.clusters(),
                        Map.of("products", writeBehind(10)),
                        document.locks(),
                        document.limits())
                .withQueues(document.queues())
                .withGeneration(1);
    }

    @Test
    void anInstanceSaysWhatIsUnfinishedThere() throws InterruptedException {
        CountDownLatch begun = new CountDownLatch(2);
        CountDownLatch end = new CountDownLatch(1);
        try (Redtier redtier = Instances.patient()
                        .document(withChanges(REDIS.server().address()))
                        .build();
                Jedis redis = REDIS.server().connect()) {
            Instances.awaitConnected(redtier);
            LockHandle held = redtier.lock("payment").tryAcquire("7").orElseThrow();
            redtier.queue("pay", String.class).work(job -> hold(begun, end));
            redtier.queue("pay", String.class).add("x");
            redtier.writeBehind("products", String.class).flushWith(batch -> hold(begun, end));
            redtier.cache("products", String.class).put("42", "lamp");
            assertThat(begun.await(60, TimeUnit.SECONDS)).isTrue();

            PolicyDocument elsewhere =
                    document("shop/other", REDIS.servers().primary().address()).withGeneration(2);
            String key = KeySchema.policyKey(WORKLOAD);
            redis.set(key, new String(PolicyDocuments.write(elsewhere), StandardCharsets.UTF_8));
            eventually("the policies are elsewhere").until(() -> {
                redis.publish(key, "2");
                return redtier.generation() == 2;
            });

            eventually("it reports by the new document, to the Redis of the former one")
                    .until(() -> redis.hvals(KeySchema.reportsKey(WORKLOAD)).stream()
                            .flatMap(json -> InstanceReport.read(json).stream())
                            .anyMatch(report -> report.generation() == 2
                                    && report.unfinished().equals(Set.of("locks:", "jobs:", "catalog:"))));
            held.close();
            end.countDown();
        }
    }

    private static void hold(CountDownLatch begun, CountDownLatch end) throws InterruptedException {
        begun.countDown();
        end.await();
    }
}
