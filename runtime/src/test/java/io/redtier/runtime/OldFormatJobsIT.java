package io.redtier.runtime;

import static io.redtier.runtime.testing.Documents.queue;
import static io.redtier.runtime.testing.Documents.queues;
import static io.redtier.runtime.testing.Documents.standalone;
import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import io.redtier.runtime.testing.FirstFormatQueue;
import io.redtier.runtime.testing.Instances;
import io.redtier.runtime.testing.OneRedis;
import io.redtier.runtime.testing.SecondFormatQueue;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import redis.clients.jedis.Jedis;

/** Workers finish the jobs that versions 0.1.0 and 1.0.0 have left in a queue. */
@Timeout(300)
class OldFormatJobsIT {
    private static final String BASE = "catalog:queue:{mail}";
    private static final Duration VISIBILITY = Duration.ofSeconds(2);
    private static final QueueStats EMPTY = new QueueStats(0, 0, 0, 0, Duration.ZERO);

    @RegisterExtension
    static final OneRedis REDIS = new OneRedis();

    private final FirstFormatQueue old = new FirstFormatQueue(REDIS.server(), BASE);
    private final List<String> ran = new CopyOnWriteArrayList<>();
    private Redtier redtier;
    private Queue<String> mail;

    @BeforeEach
    void build() {
        redtier = Instances.patient()
                .document(queues(standalone(REDIS.server().address()), Map.of("mail", queue(8, VISIBILITY))))
                .build();
        Instances.awaitConnected(redtier);
        mail = redtier.queue("mail", String.class);
    }

    @AfterEach
    void close() {
        redtier.close();
        old.close();
    }

    private void handle(Job<? extends String> job) {
        ran.add(job.payload() + " " + job.attempt());
    }

    private FirstFormatQueue.Claimed addAndClaim(String id) {
        old.add(id, 0);
        return old.claim(1).get(0);
    }

    @Test
    void waitingDelayedRetriedAndClaimedJobsRunOnce() {
        assertThat(old.complete(addAndClaim("completed"))).isTrue();
        addAndClaim("claimed");
        assertThat(old.fail(addAndClaim("retried"), 500)).isTrue();
        old.add("waiting", 0);
        old.add("delayed", 500);
        assertThat(mail.job("completed").orElseThrow().state()).isEqualTo(JobInfo.State.Completed);
        assertThat(mail.add(NewJob.of("again").withId("waiting")).isNew()).isFalse();

        mail.work(this::handle);

        eventually().until(mail::stats, EMPTY::equals);
        assertThat(ran).containsExactlyInAnyOrder("claimed 2", "retried 2", "waiting 1", "delayed 1");
    }

    @Test
    void aClaimWithoutALeaseIsTakenOverWhileOtherJobsHaveLeases() {
        addAndClaim("claimed");
        mail.add("slow");
        CountDownLatch takenOver = new CountDownLatch(1);

        mail.work(job -> {
            if (job.payload().equals("claimed")) {
                handle(job);
                takenOver.countDown();
            }
            while (!takenOver.await(200, TimeUnit.MILLISECONDS)) {
                job.extend();
            }
        });

        eventually().until(mail::stats, EMPTY::equals);
        assertThat(ran).containsExactly("claimed 2");
    }

    @Test
    void aJobThatWasClaimedForItsLastAttemptBecomesADeadLetter() {
        old.fail(addAndClaim("last"), 0);
        old.fail(old.claim(1).get(0), 0);
        assertThat(old.claim(1).get(0).attempt()).isEqualTo(3);

        mail.work(this::handle);

        eventually().until(() -> mail.stats().dead() == 1);
        assertThat(mail.dead(0, 10))
                .extracting(JobInfo::payload, JobInfo::attempts)
                .containsExactly(tuple("last", 3));
        assertThat(ran).isEmpty();
    }

    @Test
    void deadLettersAreListedRequeuedAndDiscarded() {
        old.fail(addAndClaim("requeued"), -1);
        old.fail(addAndClaim("discarded"), -1);
        assertThat(mail.dead(0, 10))
                .extracting(JobInfo::payload, JobInfo::error)
                .containsExactlyInAnyOrder(
                        tuple("requeued", FirstFormatQueue.ERROR), tuple("discarded", FirstFormatQueue.ERROR));

        assertThat(mail.discard("discarded")).isTrue();
        assertThat(mail.requeue("requeued")).isTrue();
        mail.work(this::handle);

        eventually().until(mail::stats, EMPTY::equals);
        assertThat(ran).containsExactly("requeued 1");
    }

    @Test
    void jobsThatVersion100AddedOrClaimedRunOnce() {
        try (SecondFormatQueue second = new SecondFormatQueue(REDIS.server(), BASE, VISIBILITY.toMillis())) {
            second.add("claimed");
            assertThat(second.claim(1)).containsExactly("claimed");
            second.add("waiting");
        }

        mail.work(this::handle);

        eventually().until(mail::stats, EMPTY::equals);
        assertThat(ran).containsExactlyInAnyOrder("claimed 2", "waiting 1");
    }

    @Test
    void aJobWithALeaseThatVersion010TookOverRunsOnce() {
        try (SecondFormatQueue second = new SecondFormatQueue(REDIS.server(), BASE, VISIBILITY.toMillis());
                Jedis redis = REDIS.server().connect()) {
            second.add("twice");
            assertThat(second.claim(1)).containsExactly("twice");
            // Lets the claim time out for version 0.1.0, which does not know leases.
            redis.eval(
                    "local entry = redis.call('XPENDING', KEYS[1], 'workers')[2]\n"
                            + "redis.call('XCLAIM', KEYS[1], 'workers', 'claims', 0, entry, 'IDLE', 3600000)",
                    1,
                    BASE + ":ready");
            assertThat(old.claim(1)).hasSize(1);

            mail.work(this::handle);

            eventually().until(mail::stats, EMPTY::equals);
            assertThat(ran).containsExactly("twice 3");
            eventually().until(() -> !redis.exists(BASE + ":leases"));
        }
    }

    @Test
    void jobsOfALaterFormatAreLeftAlone() {
        try (Jedis redis = REDIS.server().connect()) {
            redis.hset(BASE + ":meta", "format", "3");
        }
        assertThatThrownBy(() -> mail.add("x"))
                .isInstanceOf(RedisUnavailableException.class)
                .hasMessageContaining("have format 3, and this version of the library knows 2; update redtier-runtime");
    }
}
