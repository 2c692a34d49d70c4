package io.redtier.runtime.queue;

import io.redtier.runtime.queue.JobBatch.Completion;
import io.redtier.runtime.queue.QueueStore.Claimed;
import io.redtier.runtime.queue.StreamQueue.Site;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntSupplier;

/** Sends the batches of one queue's workers, within their number and their memory, and applies the replies. Not thread-safe. */
final class BatchSender<T> {
    static final long LONGEST_PAUSE = Duration.ofSeconds(1).toNanos();
    /** While jobs wait for memory, which other queues free without waking this one. */
    private static final long FOR_MEMORY = Duration.ofMillis(50).toNanos();
    /** For longer jobs, a second round trip does not matter, so none are reserved ahead. */
    private static final long SHORT_JOB = Duration.ofMillis(100).toNanos();

    private static final long LONGEST_LINGER = Duration.ofMillis(1).toNanos();
    private static final long LARGEST_REPLY = 2L * QueueStore.MAX_BYTES;

    private final JobSlots<T> slots;
    private final JobMemory memory;
    /** Jobs that have succeeded, and that no batch has completed yet. */
    private final Set<JobRun<T>> finished = new LinkedHashSet<>();
    /** The expected size of a job: the maximum at first, and then about the largest recent one. */
    private long bytesPerJob = QueueStore.MAX_BYTES;

    private long lingerNanos;

    /** Whether the workers take jobs from a location. */
    enum Intake {
        CLOSED,
        /** Workers that finish a job are left to the queue's previous locations first. */
        YIELDING,
        OPEN,
        /** As {@link #OPEN}, and short jobs are reserved ahead. */
        EAGER
    }

    BatchSender(JobSlots<T> slots, JobMemory memory) {
        this.slots = slots;
        this.memory = memory;
    }

    /** Waits for finished jobs. To fill a batch, waits for half of the running jobs, but no longer than a round trip takes. */
    void await(long nanos) throws InterruptedException {
        slots.finished().await(nanos, (slots.size() + 1) / 2, lingerNanos, finished);
    }

    /** Returns how many handlers have not finished, or have failed. */
    int unfinished() {
        return slots.size() - finished.size();
    }

    /** Lets each finished job that no batch has completed record its own end. */
    void recordRest() {
        while (!finished.isEmpty()) {
            JobRun<T> run = finished.iterator().next();
            finished.remove(run);
            slots.recordSeparately(run);
        }
    }

    /**
     * Completes the finished jobs of a location, and starts further ones.
     *
     * @param elsewhere returns how many workers other locations need for their reserved jobs
     * @return the nanoseconds until the next call
     */
    long send(Site site, JobReservation reservation, Intake intake, IntSupplier elsewhere) {
        if (intake == Intake.CLOSED) {
            reservation.dropAhead();
        }
        List<JobRun<T>> runs = nextFinished(site, reservation);
        while (true) {
            int idle = site.policy().workers() - slots.size() - elsewhere.getAsInt();
            int free =
                    switch (intake) {
                        case CLOSED -> 0;
                        case YIELDING -> idle;
                        case OPEN, EAGER -> idle + runs.size();
                    };
            boolean ahead = intake == Intake.EAGER && runs.stream().anyMatch(run -> run.handlerNanos() < SHORT_JOB);
            long pause = send(site, reservation, runs, Math.max(0, free), ahead);
            runs = nextFinished(site, reservation);
            if (runs.isEmpty()) {
                return pause;
            }
        }
    }

    private List<JobRun<T>> nextFinished(Site site, JobReservation reservation) {
        List<JobRun<T>> runs = new ArrayList<>();
        long resultLength = 0;
        for (JobRun<T> run : finished) {
            if (runs.size() == JobBatch.MAX_JOBS || resultLength >= QueueStore.MAX_BYTES) {
                break;
            }
            if (run.belongsTo(site, reservation)) {
                runs.add(run);
                resultLength += run.resultLength();
            }
        }
        return runs;
    }

    private long send(Site site, JobReservation reservation, List<JobRun<T>> runs, int free, boolean ahead) {
        List<Completion> completions = runs.stream().map(JobRun::completion).toList();
        boolean idle = slots.size() == 0;
        int most = (int) Math.min(Math.min(free, JobBatch.MAX_JOBS), memory.room(bytesPerJob, idle));
        reservation.assign(most);
        boolean fetches = reservation.hasAssigned();
        if (fetches && !memory.tryClaim(LARGEST_REPLY, idle)) {
            if (runs.isEmpty()) {
                return FOR_MEMORY;
            }
            complete(runs, new JobBatch(completions, List.of(), JobBatch.Claim.NONE).send(site));
            return 0;
        }
        try {
            int mostAhead = ahead ? Math.min(site.policy().workers(), JobBatch.MAX_JOBS) : 0;
            JobBatch batch = reservation.plan(completions, most, mostAhead);
            if (batch != null) {
                exchange(site, reservation, batch, runs);
                return 0;
            }
        } finally {
            memory.fetched(fetches ? LARGEST_REPLY : 0);
        }
        return free == 0 ? LONGEST_PAUSE : most == 0 ? FOR_MEMORY : reservation.nanosUntilScan();
    }

    private void exchange(Site site, JobReservation reservation, JobBatch batch, List<JobRun<T>> runs) {
        // Before the call, since Redis starts the timeout later.
        long before = slots.nanoTime();
        long sent = System.nanoTime();
        JobBatch.Reply reply = batch.send(site);
        long roundTrip = System.nanoTime() - sent;
        reservation.replied(batch, reply);
        complete(runs, reply);
        for (Claimed job : reply.begun()) {
            if (job != null) {
                bytesPerJob = Math.max(job.bytes(), bytesPerJob / 2);
                slots.start(reservation, site, job, before);
            }
            reservation.started();
        }
        if (!reply.begun().isEmpty()) {
            site.noteUnfinished();
        }
        lingerNanos = reservation.hasAssigned() ? 0 : Math.min(roundTrip, LONGEST_LINGER);
    }

    private void complete(List<JobRun<T>> runs, JobBatch.Reply reply) {
        for (int i = 0; i < runs.size(); i++) {
            JobRun<T> run = runs.get(i);
            finished.remove(run);
            try {
                run.reportCompletion(reply.completed().get(i));
            } finally {
                slots.release(run);
            }
        }
    }
}
