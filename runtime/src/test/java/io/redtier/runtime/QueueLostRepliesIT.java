package io.redtier.runtime;

import static io.redtier.runtime.testing.Documents.queues;
import static io.redtier.runtime.testing.Documents.standalone;
import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.document.QueueEntry;
import io.redtier.runtime.testing.Documents;
import io.redtier.runtime.testing.Instances;
import io.redtier.runtime.testing.OneRedis;
import io.redtier.runtime.testing.ReplyLoss;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Queue calls whose reply is lost or large. */
@Timeout(300)
class QueueLostRepliesIT {
    private static final int JOBS = 30;

    @RegisterExtension
    static final OneRedis REDIS = new OneRedis();

    /** Payments: each may be tried once, and nothing remembers those that are done. */
    private static PolicyDocument payments(String address, int workers) {
        QueueEntry pay = new QueueEntry(
                Documents.CLUSTER,
                "shop/catalog",
                "catalog:",
                workers,
                1,
                new QueueEntry.Backoff(Duration.ofMillis(100), 2, Duration.ofSeconds(1)),
                Duration.ofSeconds(20),
                Duration.ZERO,
                QueueEntry.DEFAULT_MAX_DEAD_LETTERS,
                false,
                null,
                null);
        return queues(standalone(address), Map.of("pay", pay));
    }

    @Test
    void costNoJobItsAttemptAndAddNoneTwice() throws Exception {
        Map<String, Integer> paid = new ConcurrentHashMap<>();
        try (ReplyLoss line = new ReplyLoss(REDIS.server(), "queue:{pay}");
                Redtier redtier = Instances.patient()
                        .document(payments(line.address(), 4))
                        .retryFor(Duration.ofSeconds(20))
                        .build()) {
            Instances.awaitConnected(redtier);
            Queue<String> pay = redtier.queue("pay", String.class);
            line.loseEvery(5);
            pay.work(job -> paid.merge(job.id(), 1, Integer::sum));
            for (int i = 0; i < JOBS; i++) {
                assertThat(pay.add(NewJob.of("x").withId("order-" + i)).isNew())
                        .as("order " + i)
                        .isTrue();
            }
            eventually("all are paid").until(paid::size, size -> size == JOBS);
            line.loseEvery(Integer.MAX_VALUE);
            eventually("nothing is left").until(pay::stats, new QueueStats(0, 0, 0, 0, Duration.ZERO)::equals);
            assertThat(line.lost()).isGreaterThan(5);
        }
        assertThat(paid.values()).containsOnly(1);
    }

    @Test
    void costNoJobItsAttemptWhereWorkersGoFromOneToTheNext() throws Exception {
        int jobs = 200;
        Map<String, Integer> paid = new ConcurrentHashMap<>();
        try (ReplyLoss line = new ReplyLoss(REDIS.server(), "queue:{pay}");
                Redtier redtier = Instances.patient()
                        .document(payments(line.address(), 2))
                        .retryFor(Duration.ofSeconds(20))
                        .build()) {
            Instances.awaitConnected(redtier);
            Queue<String> pay = redtier.queue("pay", String.class);
            pay.addAll(IntStream.range(0, jobs)
                    .mapToObj(i -> NewJob.of("x").withId("order-" + i))
                    .toList());
            line.loseEvery(15);
            pay.work(job -> paid.merge(job.id(), 1, Integer::sum));
            eventually("all are paid").until(paid::size, size -> size == jobs);
            line.loseEvery(Integer.MAX_VALUE);
            eventually("nothing is left").until(pay::stats, new QueueStats(0, 0, 0, 0, Duration.ZERO)::equals);
            assertThat(line.lost()).isGreaterThan(5);
        }
        assertThat(paid.values()).containsOnly(1);
    }

    @Test
    void areNoLongerThanTheyMustBe() throws Exception {
        int jobs = 12;
        Map<String, Integer> paid = new ConcurrentHashMap<>();
        try (ReplyLoss line = new ReplyLoss(REDIS.server(), "queue:{pay}");
                Redtier producer = Instances.patient()
                        .document(payments(REDIS.server().address(), jobs))
                        .build();
                Redtier redtier = Instances.patient()
                        .document(payments(line.address(), jobs))
                        .build()) {
            producer.queue("pay", String.class)
                    .addAll(IntStream.range(0, jobs)
                            .mapToObj(i -> NewJob.of("x".repeat(900_000)).withId("order-" + i))
                            .toList());
            redtier.queue("pay", String.class).work(job -> paid.merge(job.id(), 1, Integer::sum));
            eventually("all are paid").until(paid::size, size -> size == jobs);
            assertThat(line.longestReply()).isBetween(900_000L, 2_100_000L);
        }
    }
}
