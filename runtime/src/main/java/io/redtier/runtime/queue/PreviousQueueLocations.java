package io.redtier.runtime.queue;

import io.redtier.runtime.QueueStats;
import io.redtier.runtime.RedisUnavailableException;
import io.redtier.runtime.document.PolicyDocument.PreviousLocation;
import io.redtier.runtime.document.QueueEntry;
import io.redtier.runtime.policy.ActivePolicy;
import io.redtier.runtime.queue.StreamQueue.Site;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Claims the jobs left in previous locations of a queue, after its policy has changed the key prefix or the Redis. A
 * location that the document lists is used until the operator closes it, also by a new process. Not thread-safe.
 */
final class PreviousQueueLocations {
    private static final Logger LOG = LoggerFactory.getLogger(PreviousQueueLocations.class);
    /** Other processes may learn of the change later, and add jobs until then. */
    private static final Duration PATIENCE = Duration.ofMinutes(1);
    /** Between two counts of a location's jobs, and after a failure. */
    private static final Duration INTERVAL = Duration.ofSeconds(1);

    /** After a failure of a listed location, which may stay unreachable for hours. */
    private static final Duration LISTED_RETRY = Duration.ofSeconds(10);

    private final String queue;
    private final List<Former> formers = new ArrayList<>();
    private Supplier<ActivePolicy> documents;
    private Site site;
    private JobReservation jobReservation = new JobReservation(System::nanoTime);

    PreviousQueueLocations(String queue) {
        this.queue = queue;
    }

    private static final class Former {
        private Site site;
        private boolean listed;
        private boolean hasWaiting;
        private final JobReservation jobReservation;
        private long lastJob = System.nanoTime();
        private long nextCheck = lastJob;
        /** Why its jobs could not be claimed the last time; null if they could. */
        private String problem;

        Former(Site site, JobReservation jobReservation) {
            this.site = site;
            this.jobReservation = jobReservation;
        }
    }

    /** Claims from one location. */
    interface Claim {
        /** Returns the nanoseconds until the next claim. */
        long from(Site site, JobReservation jobReservation);
    }

    /** Claims from the current location. Each location has its own reservation, so that none delays another. */
    JobReservation intakeOf(Site now) {
        if (site != null && !isSame(site, now)) {
            LOG.info("queue \"{}\" has moved; jobs that remain at {} are still processed", queue, base(site));
            formers.removeIf(previous -> isSame(previous.site, now));
            formers.add(new Former(site, jobReservation));
            jobReservation = new JobReservation(System::nanoTime);
        }
        site = now;
        if (documents != null) {
            follow(documents.get());
        }
        return jobReservation;
    }

    /** Sets the source of listed locations, before the first claim. */
    void followDocuments(Supplier<ActivePolicy> source) {
        documents = source;
    }

    private void follow(ActivePolicy active) {
        List<PreviousLocation> listed = active.previousLocations(PreviousLocation.Kind.Queue, queue);
        formers.removeIf(
                previous -> previous.listed && listed.stream().noneMatch(location -> isAt(previous.site, location)));
        for (PreviousLocation location : listed) {
            if (!location.open()) {
                formers.removeIf(previous -> isAt(previous.site, location));
            } else if (!isAt(site, location)) {
                adopt(location, active);
            }
        }
    }

    private void adopt(PreviousLocation location, ActivePolicy active) {
        QueueEntry policy = location.queue(site.policy());
        Site listed = new Site(policy, QueueStore.of(active.redisOf(location), policy, queue));
        Former former = formers.stream()
                .filter(previous -> isAt(previous.site, location))
                .findFirst()
                .orElse(null);
        if (former == null) {
            former = new Former(listed, new JobReservation(System::nanoTime));
            formers.add(former);
        }
        former.site = listed;
        former.listed = true;
    }

    private static boolean isAt(Site site, PreviousLocation location) {
        return location.isAt(site.policy().cluster(), site.policy().keyPrefix());
    }

    /** Whether no previous location may have jobs left. */
    boolean areNone() {
        return formers.isEmpty();
    }

    /** Returns whether a location may start jobs. Each counts its own starts, so with a rate, the oldest backlog runs alone. */
    boolean hasTurn(JobReservation location) {
        return site.policy().rate() == null
                || formers.stream()
                        .takeWhile(previous -> !previous.jobReservation.equals(location))
                        .noneMatch(previous -> previous.hasWaiting && previous.problem == null);
    }

    JobReservation latest() {
        return jobReservation;
    }

    Site latestSite() {
        return site;
    }

    /** Returns how many workers all locations need for their reserved jobs. */
    int workersNeeded() {
        int needed = jobReservation.workersNeeded();
        for (Former previous : formers) {
            needed += previous.jobReservation.workersNeeded();
        }
        return needed;
    }

    /** A cluster name may now mean another Redis, and another address may lead to the same one. */
    private static boolean isSame(Site one, Site other) {
        return one.store().keys().equals(other.store().keys())
                && one.store().redis().current() == other.store().redis().current();
    }

    private static String base(Site site) {
        return site.store().keys().base();
    }

    /** Claims from each previous location, and forgets those without jobs for a while. Returns the nanoseconds until the next claim. */
    long claim(Claim claim) {
        long pause = INTERVAL.toNanos();
        // Some turn out late to differ in the address only.
        formers.removeIf(previous -> isSame(previous.site, site));
        for (Former previous : List.copyOf(formers)) {
            pause = Math.min(pause, claim(claim, previous));
            if (!previous.listed && System.nanoTime() - previous.lastJob >= PATIENCE.toNanos()) {
                formers.remove(previous);
                if (previous.problem != null) {
                    LOG.warn(
                            "queue \"{}\" may have jobs left at {}, which is unreachable; they are not"
                                    + " processed until the policy refers to that location again: {}",
                            queue,
                            base(previous.site),
                            previous.problem);
                }
            }
        }
        return pause;
    }

    private static long claim(Claim claim, Former previous) {
        boolean due = System.nanoTime() - previous.nextCheck >= 0;
        if (previous.problem != null && !due) {
            return INTERVAL.toNanos();
        }
        try {
            long pause = claim.from(previous.site, previous.jobReservation);
            if (due) {
                QueueStats left = previous.site.store().statsWithoutWaiting();
                previous.nextCheck = System.nanoTime() + INTERVAL.toNanos();
                previous.hasWaiting = left.waiting() > 0;
                if (left.waiting() + left.running() + left.delayed() > 0) {
                    previous.lastJob = System.nanoTime();
                    previous.site.noteUnfinished();
                }
            }
            previous.problem = null;
            return pause;
        } catch (RedisUnavailableException e) {
            previous.problem = String.valueOf(e.getMessage());
            previous.nextCheck = System.nanoTime() + (previous.listed ? LISTED_RETRY : INTERVAL).toNanos();
            return INTERVAL.toNanos();
        }
    }
}
