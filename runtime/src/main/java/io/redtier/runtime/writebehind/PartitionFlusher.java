package io.redtier.runtime.writebehind;

import io.redtier.runtime.RedisUnavailableException;
import io.redtier.runtime.UnknownPolicyException;
import io.redtier.runtime.redis.ScheduledCalls;
import io.redtier.runtime.writebehind.PendingWrites.Site;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Flushes the changes of one partition until it is closed, whatever is thrown meanwhile. Runs in one thread.
 *
 * @param <T> type of the values
 */
final class PartitionFlusher<T> implements Runnable {
    private static final Logger LOG = LoggerFactory.getLogger(PartitionFlusher.class);
    private static final Duration LEASE = Duration.ofSeconds(10);
    private static final Duration LONGEST_WRITE = Duration.ofMinutes(1);
    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(1);
    /** Longer than {@link #LONGEST_PAUSE}, so that every other flusher tries to acquire the partition meanwhile. */
    private static final Duration OFFER_DURATION = Duration.ofSeconds(2);
    /** Leaves time between two offers to write the changes that this instance can read. */
    private static final Duration OFFER_INTERVAL = Duration.ofSeconds(8);
    /** Reading starts over after an offer, so a long partition gets this time to be read to its end. */
    private static final Duration MAX_OFFER_INTERVAL = Duration.ofMinutes(1);

    private final int number;
    private final PendingWrites<T> pendingWrites;
    private final BatchRound<T> round;
    private final ScheduledCalls renewals;
    private final CountDownLatch closed;
    private final Runnable each;
    /** Changes may be pending in several locations after a change of the policy. */
    private final Map<Partition, SkippedChanges> passed = new HashMap<>();

    private boolean troubled;
    private boolean warnedOfOvertaken;
    private long offeredAt = System.nanoTime() - MAX_OFFER_INTERVAL.toNanos();

    /**
     * @param number   of the partition
     * @param renewals renews leases
     * @param closed   counted down to end this
     * @param each     is run after each read of the partition
     */
    PartitionFlusher(
            int number,
            PendingWrites<T> pendingWrites,
            BatchRound<T> round,
            ScheduledCalls renewals,
            CountDownLatch closed,
            Runnable each) {
        this.number = number;
        this.pendingWrites = pendingWrites;
        this.round = round;
        this.renewals = renewals;
        this.closed = closed;
        this.each = each;
    }

    @Override
    public void run() {
        boolean open = true;
        // The library is closed, and this was started too late to be closed with it.
        while (open && !renewals.isClosed()) {
            try {
                open = !isClosedAfter(flush());
            } catch (Throwable e) {
                // Even logging or pausing may fail for lack of memory.
                LockSupport.parkNanos(LONGEST_PAUSE.toNanos());
            }
        }
        release();
    }

    /** Returns the pause until the next read. */
    private Duration flush() {
        try {
            Duration pause = Duration.ZERO;
            List<Site> sites = pendingWrites.sites();
            passed.keySet()
                    .retainAll(
                            sites.stream().map(site -> site.partition(number)).toList());
            List<Partition> earlier = new ArrayList<>();
            for (Site site : sites) {
                if (pendingWrites.isOvertaken(site, number)) {
                    warnOfOvertaken(site);
                    continue;
                }
                pause = flush(site, earlier);
                // Changes in previous locations are older, so they are written first.
                if (pause.isZero() || site.isEarlier() && hasMore(site.partition(number))) {
                    break;
                }
                earlier.add(site.partition(number));
            }
            troubled = false;
            each.run();
            return offerPartition() ? OFFER_DURATION : pause;
        } catch (RedisUnavailableException | UnknownPolicyException e) {
            if (!troubled) {
                LOG.warn(
                        "cannot write the pending changes of cache \"{}\" at the moment: {}",
                        pendingWrites.cache(),
                        e.getMessage());
            }
            troubled = true;
        } catch (Throwable e) {
            // No exception may end the flusher.
            LOG.error("writing changes of cache \"{}\" failed, retrying", pendingWrites.cache(), e);
        }
        return LONGEST_PAUSE;
    }

    private void warnOfOvertaken(Site site) {
        if (!warnedOfOvertaken && site.partition(number).content().pending() > 0) {
            warnedOfOvertaken = true;
            LOG.warn(
                    "cache \"{}\" does not write the changes in {}, because an instance before version 1.2.0 may have written"
                            + " newer values; to write them anyway, reference that location in the policy again",
                    site.cache(),
                    site.partition(number).base());
        }
    }

    /** Releases the partition if it has changes that only another instance can read; returns whether it did. */
    private boolean offerPartition() {
        boolean readToEnd = passed.values().stream().allMatch(SkippedChanges::reachedEnd);
        if (System.nanoTime() - offeredAt < (readToEnd ? OFFER_INTERVAL : MAX_OFFER_INTERVAL).toNanos()
                || passed.values().stream().noneMatch(SkippedChanges::metUnreadable)) {
            return false;
        }
        offeredAt = System.nanoTime();
        passed.keySet().forEach(partition -> partition.release(round.flusher()));
        passed.clear();
        return true;
    }

    /** @param earlier previous locations that may have failed changes */
    private Duration flush(Site site, List<Partition> earlier) {
        Partition partition = site.partition(number);
        SkippedChanges failures = passed.computeIfAbsent(partition, place -> new SkippedChanges());
        Duration interval = site.settings().flushInterval();
        long before = System.nanoTime();
        Partition.Taken taken = partition.take(
                round.flusher(),
                LEASE,
                site.settings().batchSize(),
                interval,
                failures.position(before),
                failures.skipped(),
                failures.token());
        if (taken.token() != 0 && taken.token() != failures.token()) {
            // Must precede the first write, which can make dead letters outdated. A failure repeats the takeover.
            partition.adoptDead();
        }
        failures.took(taken);
        if (taken.entries().isEmpty()) {
            return taken.more() ? Duration.ZERO : interval.compareTo(LONGEST_PAUSE) < 0 ? interval : LONGEST_PAUSE;
        }
        for (Partition place : earlier) {
            if (!supersede(place, taken.entries())) {
                return Duration.ZERO;
            }
        }
        site.noteUnfinished();
        BatchRound.Result result;
        try (PartitionLease lease =
                new PartitionLease(partition, round.flusher(), LEASE, before, LONGEST_WRITE, renewals)) {
            result = round.write(site, partition, taken, failures, lease);
        }
        return switch (result) {
            case SOME_FAILED -> failures.goOn(taken.last(), interval);
            case IN_DOUBT -> failures.goOnInDoubt(taken.last());
            default -> {
                failures.wrote();
                yield Duration.ZERO;
            }
        };
    }

    /**
     * Removes what has failed in an earlier place and has a newer change here, over which it would else be written
     * later. False if another flusher has that place by now.
     */
    private boolean supersede(Partition place, List<Partition.Entry> newer) {
        SkippedChanges failures = passed.get(place);
        // Two clusters of the document may lead to one Redis: then it is the same change.
        Set<String> present = newer.stream().map(Partition.Entry::id).collect(Collectors.toSet());
        List<Partition.Ended> older = newer.stream()
                .map(entry -> failures.ended(entry.key(), List.of()))
                .filter(ended -> !ended.ids().isEmpty() && Collections.disjoint(ended.ids(), present))
                .toList();
        if (!older.isEmpty() && !place.done(round.flusher(), older)) {
            return false;
        }
        older.forEach(ended -> failures.remove(ended.key()));
        return true;
    }

    /** Whether others than those that fail are left, for this flusher or another one. */
    private boolean hasMore(Partition partition) {
        SkippedChanges failures = passed.get(partition);
        return partition.content().pending() > failures.size();
    }

    private void release() {
        // The interrupt of close must not prevent the release of the partition.
        Thread.interrupted();
        try {
            for (Site site : pendingWrites.sites()) {
                site.partition(number).release(round.flusher());
            }
        } catch (RuntimeException e) {
            LOG.debug("could not release a partition of cache \"{}\"; its lease will expire", pendingWrites.cache(), e);
        }
    }

    private boolean isClosedAfter(Duration time) {
        try {
            return closed.await(time.toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            // Only close interrupts; other interrupts were meant for something that has ended.
            return closed.getCount() == 0;
        }
    }
}
