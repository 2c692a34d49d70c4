package io.redtier.runtime.queue;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.runtime.queue.JobBatch.Completion;
import io.redtier.runtime.queue.QueueStore.Reserved;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class JobReservationTest {
    private static final List<Completion> ONE_DONE =
            List.of(new Completion(new Reserved("0-1", "t", "done"), new byte[0]));

    private final AtomicLong nanos = new AtomicLong();
    private final JobReservation reservation = new JobReservation(nanos::get);

    /** Replies that the batch's jobs have begun, and that these jobs are reserved. */
    private void reply(JobBatch batch, long nextScanMillis, String... ids) {
        List<Reserved> jobs = Stream.of(ids)
                .map(id -> new Reserved(id, batch.claim().token(), id))
                .toList();
        int needed = batch.claim().free() - batch.reserved().size();
        reservation.replied(
                batch,
                new JobBatch.Reply(
                        List.of(), List.of(), new JobBatch.Reservation(jobs, needed, nextScanMillis, false)));
        batch.reserved().forEach(job -> reservation.started());
    }

    private void pass(long millis) {
        nanos.addAndGet(Duration.ofMillis(millis).toNanos());
    }

    @Test
    void anEmptyQueueIsAskedAgainOnlyAfterAMessageOrASecond() {
        reply(reservation.plan(List.of(), 5, 0), -1);
        pass(999);
        assertThat(reservation.plan(List.of(), 5, 0)).isNull();
        assertThat(reservation.plan(ONE_DONE, 5, 5).claims()).isFalse();

        reservation.expectJobs();
        JobBatch woken = reservation.plan(List.of(), 5, 0);
        assertThat(woken.claim().scan()).isFalse();
        reply(woken, -1);

        pass(1);
        assertThat(reservation.plan(List.of(), 0, 0)).as("all workers are busy").isNull();
        assertThat(reservation.plan(List.of(), 5, 0).claim().scan()).isTrue();
    }

    @Test
    void aDelayedJobBringsTheScanForward() {
        reply(reservation.plan(List.of(), 5, 0), 300);

        assertThat(Duration.ofNanos(reservation.nanosUntilScan())).isEqualTo(Duration.ofMillis(301));
    }

    @Test
    void holdsAtMostOneBatchAheadAndBeginsJobsInOrder() {
        reply(reservation.plan(ONE_DONE, 1, 3), -1, "a", "b", "c", "d");

        reservation.assign(2);
        JobBatch next = reservation.plan(ONE_DONE, 2, 3);

        assertThat(next.reserved()).extracting(Reserved::id).containsExactly("a", "b");
        assertThat(next.claim().ahead()).isEqualTo(1);
    }

    @Test
    void aScanReplacesTheJobsThatWereReservedAheadLongAgo() {
        reply(reservation.plan(ONE_DONE, 1, 3), -1, "a", "b", "c", "d");
        pass(1000);

        assertThat(reservation.plan(ONE_DONE, 1, 3).claim().ahead()).isEqualTo(3);
        assertThat(reservation.size()).isEqualTo(1);
    }

    @Test
    void afterALostReplyTheSameJobsAreBegunEvenDuringAPause() {
        reply(reservation.plan(ONE_DONE, 1, 3), -1, "a", "b", "c", "d");
        reservation.assign(2);
        JobBatch lost = reservation.plan(ONE_DONE, 2, 3);

        reservation.dropAhead();
        JobBatch paused = reservation.plan(List.of(), 0, 0);
        assertThat(paused.reserved()).isEqualTo(lost.reserved());
        assertThat(paused.claims()).isFalse();

        assertThat(reservation.plan(List.of(), 2, 0).claim().lost())
                .isEqualTo(lost.claim().token());
    }
}
