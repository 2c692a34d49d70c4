package io.redtier.runtime.writebehind;

import io.micrometer.core.instrument.MeterRegistry;
import io.redtier.runtime.BatchWriter;
import io.redtier.runtime.BatchWriter.Batch;
import io.redtier.runtime.BatchWriter.Change;
import io.redtier.runtime.Cache;
import io.redtier.runtime.ChangeRefusedException;
import io.redtier.runtime.RedisUnavailableException;
import io.redtier.runtime.context.AppContext;
import io.redtier.runtime.context.FailureText;
import io.redtier.runtime.json.UnreadableData;
import io.redtier.runtime.mask.Masks;
import io.redtier.runtime.writebehind.Partition.Ended;
import io.redtier.runtime.writebehind.Partition.Entry;
import io.redtier.runtime.writebehind.PendingWrites.Site;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes one batch of changes to the origin; if that fails, each change alone. A failure counts only if another change
 * could be written meanwhile, or if the writer refuses this very change: while the origin is down, nothing becomes a
 * dead letter. Thread-safe.
 *
 * @param flusher id of the flusher
 * @param values  the cache, whose entries are invalidated if that may have been missed
 * @param written successful writes of this flusher
 * @param closed  whether the flusher is closing, so that failures are interrupts
 */
record BatchRound<T>(
        String flusher,
        PendingWrites<T> pendingWrites,
        Cache<T> values,
        BatchWriter<T> writer,
        AtomicLong written,
        BooleanSupplier closed,
        MeterRegistry meters,
        AppContext app) {
    private static final Logger LOG = LoggerFactory.getLogger(BatchRound.class);
    private static final int LONGEST_ERROR = 1000;
    /** If this many single changes fail and none succeeds, the origin may be down. Doubles with the pauses. */
    private static final int ENOUGH_FAILURES = 5;

    private static final int MOST_DOUBLINGS = 5;

    enum Result {
        WRITTEN,
        SOME_FAILED,
        /** Nothing could be written, and the changes need not be the reason. */
        IN_DOUBT,
        /** The partition was lost, or the flusher closed. */
        GIVEN_UP
    }

    /** Changes of one key; only the newest is written. */
    private record Group<V>(Ended ended, Change<V> change) {
        String key() {
            return ended.key();
        }
    }

    /** The partition and its lease. */
    private record Turn(Partition partition, long token, SkippedChanges passed, PartitionLease lease) {}

    /** Ends early if the partition is lost: its new owner writes the rest. */
    Result write(Site site, Partition partition, Partition.Taken taken, SkippedChanges passed, PartitionLease lease) {
        Turn turn = new Turn(partition, taken.token(), passed, lease);
        long before = written.get();
        Map<Group<T>, Throwable> failed = new LinkedHashMap<>();
        List<UnreadableChanges.Change> unreadable = new ArrayList<>();
        List<Group<T>> groups = groups(taken.entries(), passed, unreadable);
        List<Group<T>> untried = new ArrayList<>();
        if (!groups.isEmpty()) {
            Throwable error = attempt(groups, turn);
            if (error != null && groups.size() == 1) {
                failed.put(groups.get(0), error);
            } else if (error != null && !isOver(lease)) {
                LOG.info(
                        "a batch of cache \"{}\" failed, so its changes are written individually: {}",
                        site.cache(),
                        Masks.text(FailureText.of(error)));
                untried.addAll(groups);
                writeAlone(untried, failed, turn);
            }
        }
        if (isOver(lease)) {
            return Result.GIVEN_UP;
        }
        skip(site, turn, unreadable);
        if (failed.isEmpty() && untried.isEmpty()) {
            return unreadable.isEmpty() ? Result.WRITTEN : Result.SOME_FAILED;
        }
        boolean counted = true;
        for (Map.Entry<Group<T>, Throwable> one : failed.entrySet()) {
            Group<T> group = one.getKey();
            boolean counts = counts(group, one.getValue(), before, passed);
            if (!counts
                    || !fail(
                            site,
                            partition,
                            group.ended(),
                            FailureText.of(one.getValue()),
                            site.settings().maxAttempts())) {
                passed.failed(group.ended(), written.get());
            } else {
                passed.remove(group.key());
            }
            counted &= counts;
        }
        untried.forEach(group -> passed.leave(group.ended()));
        if (written.get() > before || (counted && untried.isEmpty())) {
            return Result.SOME_FAILED;
        }
        LOG.warn(
                "changes of cache \"{}\" cannot be written and remain pending: {}",
                site.cache(),
                Masks.text(FailureText.of(failed.values().iterator().next())));
        return Result.IN_DOUBT;
    }

    /** Leaves unreadable changes pending for another instance, unless they have waited too long. */
    private void skip(Site site, Turn turn, List<UnreadableChanges.Change> unreadable) {
        List<Boolean> expired = pendingWrites.unreadable().record(turn.partition, unreadable);
        for (int i = 0; i < unreadable.size(); i++) {
            Ended ended = unreadable.get(i).ended();
            if (expired.get(i)
                    && fail(
                            site,
                            turn.partition,
                            ended,
                            UnreadableData.expired(unreadable.get(i).reason()),
                            1)) {
                turn.passed.remove(ended.key());
            } else {
                turn.passed.unreadable(ended, site.isEarlier());
                count("unreadable", 1);
            }
        }
    }

    private boolean counts(Group<T> group, Throwable error, long before, SkippedChanges passed) {
        // The change is hardly the reason for a lack of memory.
        return error instanceof ChangeRefusedException
                || !(error instanceof OutOfMemoryError)
                        && (written.get() > before || passed.isSingledOut(group.key(), written.get()));
    }

    private boolean isOver(PartitionLease lease) {
        return closed.getAsBoolean() || !lease.isHeld();
    }

    private List<Group<T>> groups(
            List<Entry> entries, SkippedChanges passed, List<UnreadableChanges.Change> unreadable) {
        Map<String, List<Entry>> byKey = new LinkedHashMap<>();
        entries.forEach(entry ->
                byKey.computeIfAbsent(entry.key(), key -> new ArrayList<>()).add(entry));
        List<Group<T>> groups = new ArrayList<>();
        byKey.forEach((key, all) -> {
            Entry newest = all.get(all.size() - 1);
            Ended ended = passed.ended(key, all.stream().map(Entry::id).toList());
            try {
                groups.add(new Group<>(ended, new Change<>(key, pendingWrites.read(newest.value()), newest.version())));
            } catch (IOException e) {
                unreadable.add(new UnreadableChanges.Change(ended, newest.id(), e.getMessage()));
            }
        });
        return groups;
    }

    /** @param untried loses those that were tried */
    private void writeAlone(List<Group<T>> untried, Map<Group<T>, Throwable> failed, Turn turn) {
        List<Group<T>> order = new ArrayList<>(untried);
        // In varying order: the first ones may be those that fail.
        Collections.shuffle(order);
        order.sort(Comparator.comparing(group -> turn.passed.wasAlone(group.key())));
        int enough = ENOUGH_FAILURES << Math.min(turn.passed.outages(), MOST_DOUBLINGS);
        long before = written.get();
        int tried = 0;
        for (Group<T> group : order) {
            boolean noneWritten = written.get() == before;
            if (isOver(turn.lease) || (noneWritten && tried >= enough)) {
                return;
            }
            tried++;
            Throwable error = attempt(List.of(group), turn);
            untried.remove(group);
            if (error != null) {
                failed.put(group, error);
            }
        }
    }

    /** What went wrong, or null. */
    private Throwable attempt(List<Group<T>> groups, Turn turn) {
        if (!turn.lease.isHeld()) {
            return new IllegalStateException("the lease on the partition was lost; another flusher may own it");
        }
        turn.lease.begin();
        Throwable error = app.callIsolated(() -> callWriter(groups, turn));
        if (error != null) {
            if (!isOver(turn.lease)) {
                count("failed", groups.size());
            }
            return error;
        }
        written.incrementAndGet();
        count("written", groups.size());
        removeCached(groups);
        turn.partition.done(flusher, groups.stream().map(Group::ended).toList());
        groups.forEach(group -> turn.passed.remove(group.key()));
        return null;
    }

    /**
     * The process that recorded the change may have died before it invalidated the cached value, and on a Redis Cluster
     * the shard of the value or of the change may have been down. The change ends only after this.
     */
    private void removeCached(List<Group<T>> groups) {
        if (!values.invalidateAll(groups.stream().map(Group::key).toList())) {
            throw new RedisUnavailableException(
                    pendingWrites.cache(), "could not remove the cached values of written changes", null);
        }
    }

    /** Returns the writer's failure, or null. */
    private Throwable callWriter(List<Group<T>> groups, Turn turn) {
        try {
            writer.write(new Batch<>(groups.stream().map(Group::change).toList(), turn.token));
            return null;
        } catch (Throwable e) {
            // An Error also fails only these changes.
            return e;
        }
    }

    /** Whether the change is a dead letter now. */
    private boolean fail(Site site, Partition partition, Ended change, String text, int maxAttempts) {
        String shortened = text.length() > LONGEST_ERROR ? text.substring(0, LONGEST_ERROR) : text;
        if (!partition.fail(flusher, change, shortened, maxAttempts)) {
            return false;
        }
        count("dead", 1);
        LOG.error(
                "the change to key {} of cache \"{}\" was moved to the dead letters: {}",
                Masks.text(change.key()),
                site.cache(),
                Masks.text(shortened));
        // It holds what was not written.
        values.invalidate(change.key());
        return true;
    }

    private void count(String result, int number) {
        meters.counter("redtier.cache.writes", "cache", pendingWrites.cache(), "result", result)
                .increment(number);
    }
}
