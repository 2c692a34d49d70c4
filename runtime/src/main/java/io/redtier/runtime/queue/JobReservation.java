package io.redtier.runtime.queue;

import io.redtier.runtime.queue.QueueStore.Claimed;
import io.redtier.runtime.queue.QueueStore.Reservation;
import io.redtier.runtime.queue.QueueStore.Reserved;
import io.redtier.runtime.queue.StreamQueue.Site;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * Claims jobs for one process in two steps: it reserves them, then begins as many as fit in a reply. After a lost
 * reply, or without a free thread, the next call continues from there, so that no attempt is wasted. Not thread-safe.
 */
final class JobReservation {
    private static final long LARGEST_REPLY = 2L * QueueStore.MAX_BYTES;

    private final Deque<Reserved> reserved = new ArrayDeque<>();
    private Site site;
    /** Token of a claim whose reply was lost; else empty. */
    private String unanswered = "";

    /** Gets the jobs that are to be done. */
    interface Starter {
        /**
         * Takes a job over, or throws.
         *
         * @param before {@link System#nanoTime} before it was handed out
         */
        void start(Site site, Claimed job, long before);
    }

    /** Reserves up to {@code most} jobs; only to be called when nothing is left to {@link #begin}. */
    Reservation reserve(Site from, int most) {
        String token = Tokens.next();
        String lost = unanswered;
        unanswered = token;
        Reservation reservation = from.store().reserve(from.policy(), most, token, lost, NextJobs.told(from));
        site = from;
        reserved.addAll(reservation.jobs());
        unanswered = "";
        return reservation;
    }

    boolean isEmpty() {
        return reserved.isEmpty();
    }

    /** Begins what is reserved, as far as the memory allows. The other jobs use no attempt if their reservation expires. */
    void begin(Starter starter, JobMemory memory, BooleanSupplier idle) {
        while (!reserved.isEmpty() && memory.tryClaim(LARGEST_REPLY, idle.getAsBoolean())) {
            try {
                beginSome(starter);
            } finally {
                memory.fetched(LARGEST_REPLY);
            }
        }
    }

    private void beginSome(Starter starter) {
        // Before the call, since Redis starts the timeout later.
        long before = System.nanoTime();
        for (Claimed job : site.store().begin(site.policy(), List.copyOf(reserved))) {
            if (job != null) {
                starter.start(site, job, before);
            }
            reserved.remove();
        }
    }
}
