package io.redtier.testkit;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.runtime.DoNotRetryException;
import io.redtier.runtime.NewJob;
import io.redtier.runtime.Queue;
import io.redtier.runtime.QueueStats;
import io.redtier.runtime.RetryLaterException;
import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.document.PolicyDocuments;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The test kit runs the scripts that cancel and delay jobs, and that delete dead letters. */
class InMemoryJobsTest {
    private static final String POLICIES = """
            {"schemaVersion": 1, "generation": 1, "workload": {"namespace": "shop", "kind": "Deployment", "name": "catalog"},
             "clusters": {"shop/shop": {"mode": "Standalone", "endpoints": ["127.0.0.1:6379"]}},
             "queues": {"mail": {"cluster": "shop/shop", "keyPrefix": "catalog:", "workers": %s, "maxDeadLetters": 1}}}
            """;

    private static PolicyDocument policies(int workers) {
        return PolicyDocuments.read(POLICIES.formatted(workers).getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void jobsRunInBatches() {
        try (InMemoryRedtier kit = InMemoryRedtier.start(policies(8))) {
            Queue<Integer> mail = kit.redtier().queue("mail", Integer.class);
            mail.addAll(IntStream.range(0, 100).mapToObj(NewJob::of).toList());
            List<Integer> done = new CopyOnWriteArrayList<>();

            mail.work(job -> done.add(job.payload()));

            eventually().until(mail::stats, value -> value.equals(new QueueStats(0, 0, 0, 0, Duration.ZERO)));
            assertThat(done).hasSize(100).doesNotHaveDuplicates();
        }
    }

    @Test
    void jobsCanBeCanceledDelayedAndRejected() {
        try (InMemoryRedtier kit = InMemoryRedtier.start(policies(1))) {
            Queue<String> mail = kit.redtier().queue("mail", String.class);
            Stream.of("canceled", "later", "bad-1", "bad-2")
                    .forEach(id -> mail.add(NewJob.of(id).withId(id)));

            assertThat(mail.cancel("canceled")).isTrue();
            mail.work(job -> {
                throw job.id().equals("later")
                        ? new RetryLaterException("busy", Duration.ofHours(1))
                        : new DoNotRetryException("bad");
            });

            eventually().until(mail::stats, value -> value.equals(new QueueStats(0, 0, 1, 1, Duration.ZERO)));
            assertThat(mail.job("later").orElseThrow().attempts()).isZero();
        }
    }

    @Test
    void aRunningJobIsKeptWhileTheClockAdvancesAlsoAfterOtherWorkersHaveStopped() {
        try (InMemoryRedtier kit = InMemoryRedtier.start(policies(2))) {
            Queue<String> mail = kit.redtier().queue("mail", String.class);
            mail.work(job -> {}).close();
            List<QueueStats> seen = new CopyOnWriteArrayList<>();
            mail.add(NewJob.of("ann").withId("long"));

            mail.work(job -> {
                kit.time().advance(Duration.ofMinutes(15));
                seen.add(mail.stats());
            });

            eventually().until(() -> seen, stats -> !stats.isEmpty());
            assertThat(seen).containsExactly(new QueueStats(0, 1, 0, 0, Duration.ZERO));
            eventually().until(mail::stats, new QueueStats(0, 0, 0, 0, Duration.ZERO)::equals);
            assertThat(mail.job("long").orElseThrow().attempts()).isOne();
        }
    }

    @Test
    void theRateFollowsTheClockOfTheKit() {
        String json = POLICIES.formatted("5, \"rate\": {\"limit\": 1, \"window\": \"1h\"}");
        try (InMemoryRedtier kit = InMemoryRedtier.start(PolicyDocuments.read(json.getBytes(StandardCharsets.UTF_8)))) {
            Queue<Integer> mail = kit.redtier().queue("mail", Integer.class);
            mail.addAll(IntStream.range(0, 3).mapToObj(NewJob::of).toList());

            mail.work(job -> {});

            eventually().until(mail::stats, stats -> stats.waiting() == 2 && stats.running() == 0);
            kit.time().advance(Duration.ofHours(1));
            eventually().until(mail::stats, stats -> stats.waiting() == 1 && stats.running() == 0);
        }
    }
}
