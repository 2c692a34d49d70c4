package io.redtier.runtime.queue;

import io.redtier.runtime.queue.JobBatch.Claim;
import io.redtier.runtime.queue.JobBatch.Completion;
import io.redtier.runtime.queue.JobBatch.Instance;
import io.redtier.runtime.queue.JobBatch.Reservation;
import io.redtier.runtime.queue.QueueStore.Reserved;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Tracks the jobs that one process has reserved in one location of a queue, and plans its batches. After a lost reply, or
 * without a free thread, the next batch begins the same jobs again, so that no attempt is wasted. Makes no calls. Not thread-safe.
 */
final class JobReservation {
    private static final long SCAN_INTERVAL = Duration.ofSeconds(1).toNanos();

    private final LongSupplier nanos;
    /** Jobs that have a worker. They are begun even if the workers pause, because a call may already have begun them. */
    private final Deque<Reserved> assigned = new ArrayDeque<>();
    /** Jobs that any worker may take over, so they can be dropped without a call. */
    private final Deque<Ahead> ahead = new ArrayDeque<>();
    /** Token of a claim whose reply was lost; else empty. */
    private String unanswered = "";
    /** Whether the last claim found too few jobs, and none was announced since. */
    private boolean drained;

    private Instance instance = Instance.UNLISTED;
    /** Whether the queue's idle list may name this instance. */
    private boolean listed;

    private boolean standby;
    private boolean awaitsReply;
    private long planned;
    private long nextScan;

    private record Ahead(Reserved job, long since) {}

    JobReservation(LongSupplier nanos) {
        this.nanos = nanos;
        this.nextScan = nanos.getAsLong();
    }

    /** Notes that jobs may have been added. */
    void expectJobs() {
        drained = false;
    }

    /** Makes the next claims maintain this entry of the queue's idle list. */
    void claimAs(Instance entry) {
        instance = entry;
    }

    /** Undoes {@link #claimAs}. Returns whether the idle list may still have the entry. */
    boolean withdraw() {
        boolean wasListed = listed;
        instance = Instance.UNLISTED;
        listed = false;
        standby = false;
        return wasListed;
    }

    /** Returns whether the last claim found that other instances listen for new jobs. */
    boolean standsBy() {
        return standby;
    }

    int size() {
        return assigned.size() + ahead.size();
    }

    boolean hasAssigned() {
        return !assigned.isEmpty();
    }

    /** Returns how many workers other locations must leave free; none while this location does not reply. */
    int workersNeeded() {
        return awaitsReply ? 0 : assigned.size();
    }

    /** Assigns jobs that were reserved ahead, until {@code free} jobs have a worker. */
    void assign(int free) {
        while (assigned.size() < free && !ahead.isEmpty()) {
            assigned.add(ahead.remove().job());
        }
    }

    void dropAhead() {
        ahead.clear();
    }

    /**
     * Returns the next batch, or null if a call would achieve nothing.
     *
     * @param free      workers that are free after the completions, including those of the assigned jobs
     * @param mostAhead how many jobs to hold in addition
     */
    JobBatch plan(List<Completion> completions, int free, int mostAhead) {
        long now = nanos.getAsLong();
        boolean scan = now - nextScan >= 0 || !unanswered.isEmpty();
        boolean mayFindJobs = free > 0 && (scan || !drained);
        if (completions.isEmpty() && assigned.isEmpty() && !mayFindJobs) {
            return null;
        }
        Claim claim = Claim.NONE;
        if (mayFindJobs) {
            // A scan takes these jobs anew.
            ahead.removeIf(job -> scan && now - job.since() >= JobBatch.GRACE.toNanos());
            claim = new Claim(Tokens.next(), free, Math.max(0, mostAhead - ahead.size()), scan, unanswered, instance);
            unanswered = claim.token();
        }
        planned = now;
        awaitsReply = true;
        return new JobBatch(completions, List.copyOf(assigned), claim);
    }

    /** Notes the reply to a planned batch. Call {@link #started} for each job that it has begun. */
    void replied(JobBatch batch, JobBatch.Reply reply) {
        awaitsReply = false;
        Reservation reservation = reply.reservation();
        if (reservation == null) {
            unanswered = batch.claims() ? batch.claim().lost() : unanswered;
            return;
        }
        List<Reserved> jobs = reservation.jobs();
        for (int i = 0; i < jobs.size(); i++) {
            if (i < reservation.needed()) {
                assigned.add(jobs.get(i));
            } else {
                ahead.add(new Ahead(jobs.get(i), planned));
            }
        }
        unanswered = "";
        drained = jobs.size() < reservation.needed();
        listed = drained && !instance.equals(Instance.UNLISTED);
        standby = reservation.standby();
        scheduleScan(batch.claim().scan(), reservation.nextScanMillis());
    }

    private void scheduleScan(boolean scanned, long dueMillis) {
        long now = nanos.getAsLong();
        if (scanned) {
            nextScan = now + SCAN_INTERVAL;
        }
        long due = dueMillis == 0 ? 0 : TimeUnit.MILLISECONDS.toNanos(dueMillis + 1);
        if (dueMillis >= 0 && due < nextScan - now) {
            nextScan = now + due;
        }
    }

    /** Notes that the first assigned job runs, or belongs to another worker. */
    void started() {
        assigned.remove();
    }

    long nanosUntilScan() {
        return Math.max(0, nextScan - nanos.getAsLong());
    }
}
