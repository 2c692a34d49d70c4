package io.redtier.runtime.invalidation;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.redtier.runtime.RedisUnavailableException;
import io.redtier.runtime.entry.EntryScope;
import io.redtier.runtime.entry.EntryScopes;
import io.redtier.runtime.entry.WeakValues;
import io.redtier.runtime.thread.DaemonThreads;
import io.redtier.runtime.thread.Sleep;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Repeats the failed invalidations of a process until Redis confirms them. A cache has a thread while it has any, so that
 * a Redis that hangs delays no other cache. Thread-safe; to be closed before the connections.
 */
public final class PendingInvalidations implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(PendingInvalidations.class);
    private static final int MAX_BYTES =
            (int) Math.min(8 << 20, Runtime.getRuntime().maxMemory() / 16);
    private static final int BATCH = 500;
    private static final long PAUSE_MILLIS = 200;
    private static final long CLOSE_POLL_MILLIS = 20;
    /** Longer than the pause of a switchover. */
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(3);

    private final EntryScopes scopes;
    private final Sender sender;
    private final Predicate<String> mayPurge;
    private final PendingBudget budget = new PendingBudget(MAX_BYTES);
    private final Map<String, PendingSet> sets = WeakValues.map();
    private final MissedChanges missed = new MissedChanges();
    private volatile boolean closed;

    /** Carries out invalidations. */
    public interface Sender {
        /**
         * Returns the targets that Redis has confirmed.
         *
         * @throws RedisUnavailableException if no other target can succeed either
         */
        List<Target> send(String cache, List<Target> targets);
    }

    /** @param mayPurge tells whether the current policy of a cache allows a purge on overflow */
    public PendingInvalidations(EntryScopes scopes, Predicate<String> mayPurge, Sender sender) {
        this.scopes = scopes;
        this.mayPurge = mayPurge;
        this.sender = sender;
    }

    /** Returns the set of a cache, which all its types, views and policy documents share. */
    public PendingSet of(String cache) {
        return sets.computeIfAbsent(cache, this::create);
    }

    /** Returns whether a cache has invalidations that Redis has not confirmed. */
    public boolean arePending(String cache) {
        PendingSet set = sets.get(cache);
        return set != null && set.size() > 0;
    }

    /** Returns the changes that were not sent, because their cache had no policy. */
    public MissedChanges missed() {
        return missed;
    }

    /** The set and the scope refer to each other. The sender's thread keeps both while invalidations are pending. */
    private PendingSet create(String cache) {
        EntryScope registry = scopes.cache(cache);
        Counter dropped = Counter.builder("redtier.cache.invalidations.dropped")
                .description("Failed invalidations that will not be repeated")
                .tag("cache", cache)
                .register(registry);
        PendingSet created = new PendingSet(
                cache, budget, () -> mayPurge.test(cache), dropped, set -> startSender(registry.name(), set));
        registry.keep(created);
        budget.join(created);
        Gauge.builder("redtier.cache.invalidations.pending", created, PendingSet::size)
                .description("Failed invalidations that are repeated until Redis confirms them")
                .tag("cache", cache)
                .register(registry);
        return created;
    }

    private void startSender(String cache, PendingSet set) {
        DaemonThreads.create(() -> drain(cache, set), "redtier-invalidations-" + cache)
                .start();
    }

    private void drain(String cache, PendingSet set) {
        do {
            if (!Sleep.forMillis(PAUSE_MILLIS)) {
                // Only close ends this work. A connection pool that is being replaced can interrupt the thread.
                Thread.interrupted();
            }
            if (closed) {
                set.dropAll();
            } else {
                sendAll(cache, set);
            }
        } while (!set.deactivateIfEmpty());
    }

    private void sendAll(String cache, PendingSet set) {
        try {
            List<Target> targets = set.targets();
            // A target that always fails must not keep the same targets from being tried.
            Collections.shuffle(targets);
            for (int from = 0; from < targets.size(); from += BATCH) {
                send(cache, set.beginRepetition(targets.subList(from, Math.min(targets.size(), from + BATCH))));
            }
        } catch (RedisUnavailableException e) {
            LOG.debug("cache \"{}\" could not complete its invalidations, retrying", cache, e);
        } catch (RuntimeException | Error e) {
            LOG.warn("cache \"{}\" could not complete its invalidations, retrying", cache, e);
        }
    }

    private void send(String cache, PendingSet.Attempt attempt) {
        Set<Target> confirmed = Set.of();
        try {
            confirmed = Set.copyOf(sender.send(cache, attempt.targets()));
        } finally {
            attempt.end(confirmed::contains);
        }
    }

    /** Waits a bounded time for the pending invalidations, and drops the rest. */
    @Override
    public void close() {
        long deadline = System.nanoTime() + CLOSE_TIMEOUT.toNanos();
        boolean waiting = true;
        while (waiting && sets.values().stream().anyMatch(set -> set.size() > 0)) {
            waiting = System.nanoTime() - deadline < 0 && Sleep.forMillis(CLOSE_POLL_MILLIS);
        }
        closed = true;
        sets.values().forEach(PendingSet::dropAll);
    }
}
