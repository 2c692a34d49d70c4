package io.redtier.runtime.writebehind;

import io.micrometer.core.instrument.MeterRegistry;
import io.redtier.runtime.BatchWriter;
import io.redtier.runtime.Cache;
import io.redtier.runtime.Listening;
import io.redtier.runtime.WriteBehind;
import io.redtier.runtime.context.AppContext;
import io.redtier.runtime.redis.RedisConnection.Repeat;
import io.redtier.runtime.redis.ScheduledCalls;
import io.redtier.runtime.writebehind.PendingWrites.Site;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Flushes and inspects the pending changes of a cache, over all its partitions. */
public final class PolicyWriteBehind<T> implements WriteBehind<T> {
    private static final Logger LOG = LoggerFactory.getLogger(PolicyWriteBehind.class);
    private static final int MOST_DEAD = 1000;

    private final Cache<T> values;
    private final PendingWrites<T> pendingWrites;
    private final ScheduledCalls renewals;
    private final MeterRegistry meters;
    private final Set<AutoCloseable> running;
    private final AppContext app;

    /**
     * @param values   the cache
     * @param renewals renews leases
     * @param meters   counts writes
     * @param running  gets the flushers, which are closed with the library
     */
    public PolicyWriteBehind(
            Cache<T> values,
            PendingWrites<T> pendingWrites,
            ScheduledCalls renewals,
            MeterRegistry meters,
            Set<AutoCloseable> running,
            AppContext app) {
        this.app = app;
        this.values = values;
        this.pendingWrites = pendingWrites;
        this.renewals = renewals;
        this.meters = meters;
        this.running = running;
    }

    @Override
    public Listening flushWith(BatchWriter<T> writer) {
        if (writer == null) {
            throw new IllegalArgumentException("the writer of cache \"" + pendingWrites.cache()
                    + "\" must not be null; pass a writer that stores changes in the origin");
        }
        pendingWrites.site();
        pendingWrites.noteFlusher();
        Flusher<T> flusher =
                new Flusher<>(pendingWrites, values, writer, renewals, () -> stats(Repeat.READ), meters, app);
        running.add(flusher);
        flusher.start();
        return () -> {
            running.remove(flusher);
            flusher.close();
        };
    }

    @Override
    public Stats stats() {
        return stats(Repeat.PATIENT_READ);
    }

    private Stats stats(Repeat repeat) {
        long pending = 0;
        long dead = 0;
        long oldest = 0;
        for (Partition partition : partitions()) {
            Partition.Content content = partition.content(repeat);
            pending += content.pending();
            dead += content.dead();
            oldest = Math.max(oldest, content.oldestAgeMillis());
        }
        return new Stats(pending, dead, Duration.ofMillis(oldest));
    }

    @Override
    public List<DeadChange<T>> dead(int count) {
        if (count < 1 || count > MOST_DEAD) {
            throw new IllegalArgumentException("count " + count + " is out of range; use 1 to " + MOST_DEAD);
        }
        List<DeadChange<T>> dead = new ArrayList<>();
        List<Partition> partitions = partitions();
        for (int i = 0; i < Partition.COUNT && dead.size() < count; i++) {
            for (Partition.Dead letter : partitions.get(i).letters(count - dead.size())) {
                dead.add(new DeadChange<>(
                        i + "/" + letter.id(), letter.key(), value(letter), letter.error(), letter.attempts()));
            }
        }
        return dead;
    }

    private T value(Partition.Dead letter) {
        try {
            return pendingWrites.read(letter.value());
        } catch (IOException e) {
            LOG.debug("cannot decode a dead letter of cache \"{}\"", pendingWrites.cache(), e);
            return null;
        }
    }

    @Override
    public boolean requeue(String id) {
        Partition.TakenOut letter = takeDead(id, true);
        if (letter == null) {
            return false;
        }
        if (letter.again()) {
            values.invalidate(letter.key());
        } else {
            LOG.info(
                    "a dead letter of cache \"{}\" was not requeued, because its key has a newer change",
                    pendingWrites.cache());
        }
        return true;
    }

    @Override
    public boolean discard(String id) {
        return takeDead(id, false) != null;
    }

    private Partition.TakenOut takeDead(String id, boolean again) {
        if (id == null || !id.matches("[0-9]/[0-9]{1,20}-[0-9]{1,20}")) {
            throw new IllegalArgumentException(
                    '"' + id + "\" is not a valid dead letter id; use an id returned by dead()");
        }
        int number = id.charAt(0) - '0';
        if (number >= Partition.COUNT) {
            return null;
        }
        Partition partition = partitions().get(number);
        partition.adoptDead(Repeat.PATIENT);
        return partition.takeDead(id.substring(2), again);
    }

    private List<Partition> partitions() {
        Site site = pendingWrites.site();
        List<Partition> partitions = new ArrayList<>();
        for (int i = 0; i < Partition.COUNT; i++) {
            partitions.add(site.partition(i));
        }
        return partitions;
    }
}
