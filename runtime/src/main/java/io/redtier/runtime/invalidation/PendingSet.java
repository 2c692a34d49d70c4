package io.redtier.runtime.invalidation;

import io.micrometer.core.instrument.Counter;
import io.redtier.runtime.document.CacheEntry;
import io.redtier.runtime.redis.reconnect.WarningThrottle;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The invalidations of one cache that Redis has not confirmed. Queries take no lock. Thread-safe. */
public final class PendingSet {
    private static final Logger LOG = LoggerFactory.getLogger(PendingSet.class);
    private static final CompletableFuture<Void> DONE = CompletableFuture.completedFuture(null);

    private final String cache;
    private final PendingBudget budget;
    private final BooleanSupplier mayPurge;
    private final Counter droppedMeter;
    private final Consumer<PendingSet> startSender;
    private final RunningPuts puts = new RunningPuts();
    private final WarningThrottle lostChanges = new WarningThrottle();
    private final WarningThrottle repeatedChanges = new WarningThrottle();
    private final AtomicLong dropped = new AtomicLong();
    private final AtomicLong heldBytes = new AtomicLong();
    /** Changed under the lock, like all mutable state. */
    private final Map<Target, Entry> entries = new ConcurrentHashMap<>();

    /** All that a hit reads while nothing is pending. */
    private volatile boolean active;

    private long sequence;
    private boolean warnedOfOverflow;

    private static final class Entry {
        volatile Renewal renewal;
        /** Only a call that began after the last failure completes the entry. */
        long failedAt;
        /** How many invalidations a purge stands for after an overflow; 0 if a caller has requested it. */
        long replaced;

        int runningPuts;
        CompletableFuture<Void> repetition = DONE;
    }

    /**
     * @param mayPurge    tells whether the current policy allows a purge on overflow
     * @param startSender is called once for each period that {@link #deactivateIfEmpty} ends
     */
    PendingSet(
            String cache,
            PendingBudget budget,
            BooleanSupplier mayPurge,
            Counter droppedMeter,
            Consumer<PendingSet> startSender) {
        this.cache = cache;
        this.budget = budget;
        this.mayPurge = mayPurge;
        this.droppedMeter = droppedMeter;
        this.startSender = startSender;
    }

    public RunningPuts puts() {
        return puts;
    }

    /** Returns whether to log a change of this cache that has failed. */
    public boolean isWarningDue(boolean repeated) {
        return (repeated ? repeatedChanges : lostChanges).isDue();
    }

    /** Returns false if nothing is pending. */
    public boolean isActive() {
        return active;
    }

    /** Returns whether the cached value of a key is outdated. */
    public boolean hides(String key) {
        return active && (entries.containsKey(new Target.Key(key)) || entries.containsKey(Target.ALL));
    }

    /** Returns whether a value with these tags is outdated. */
    public boolean hidesAny(long[] tags) {
        return active && Arrays.stream(tags).anyMatch(hash -> entries.containsKey(new Target.Tag(hash)));
    }

    /** Returns how to complete a pending version; null if it is not pending. */
    public Renewal renewal(Target.Version version) {
        Entry entry = entries.get(version);
        return entry == null ? null : entry.renewal;
    }

    /** Returns how many invalidations were dropped since the process started. */
    public long dropped() {
        return dropped.get();
    }

    /**
     * Remembers failed invalidations, unless the cache has {@code onRedisFailure: Fail}.
     *
     * @param renewal null unless the target is a version
     */
    public void add(CacheEntry policy, List<Target> targets, Renewal renewal) {
        if (policy.onRedisFailure().mode() == CacheEntry.OnRedisFailure.Mode.Fail) {
            return;
        }
        synchronized (budget) {
            synchronized (this) {
                addAll(targets, renewal);
                if (!active && !entries.isEmpty()) {
                    startSender.accept(this);
                    active = true;
                }
            }
        }
    }

    private void addAll(List<Target> targets, Renewal renewal) {
        for (int i = 0; i < targets.size(); i++) {
            Target target = targets.get(i);
            if (entries.containsKey(target) || makeRoom(PendingBudget.bytes(target))) {
                Entry entry = remember(target);
                entry.renewal = renewal;
                entry.replaced = 0;
            } else if (isPurgeable()) {
                replaceWithPurge(targets.size() - i);
                return;
            } else {
                warnOfOverflow("drops further ones; purge the cache when Redis is available");
                countDropped(1);
            }
        }
    }

    /** Takes memory from the budget, if necessary by purging caches that hold more than this one. */
    private boolean makeRoom(int bytes) {
        while (!budget.tryAcquire(heldBytes(), bytes)) {
            Optional<PendingSet> larger = budget.largestPurgeableAbove(heldBytes() + bytes);
            if (larger.isEmpty()) {
                return false;
            }
            larger.get().replaceWithPurge(0);
        }
        heldBytes.addAndGet(bytes);
        return true;
    }

    long heldBytes() {
        return heldBytes.get();
    }

    synchronized boolean isPurgeable() {
        return isPurgeRequested() || mayPurge.getAsBoolean();
    }

    private boolean isPurgeRequested() {
        Entry purge = entries.get(Target.ALL);
        return purge != null && purge.replaced == 0;
    }

    /** @param further the number of invalidations that the purge covers in addition to the entries */
    private synchronized void replaceWithPurge(int further) {
        List<Target> others = entries.keySet().stream()
                .filter(other -> !other.equals(Target.ALL))
                .toList();
        if (others.size() + further > 0) {
            warnOfOverflow("will be purged when Redis is available");
            long replaced = isPurgeRequested() ? 0 : others.size() + further;
            remember(Target.ALL).replaced += replaced;
            others.forEach(this::remove);
        }
    }

    private Entry remember(Target target) {
        Entry entry = entries.computeIfAbsent(target, absent -> new Entry());
        entry.failedAt = ++sequence;
        return entry;
    }

    private void remove(Target target) {
        entries.remove(target);
        heldBytes.addAndGet(-PendingBudget.bytes(target));
        budget.release(PendingBudget.bytes(target));
    }

    private void warnOfOverflow(String consequence) {
        if (!warnedOfOverflow) {
            warnedOfOverflow = true;
            LOG.warn("cache \"{}\" has too many pending invalidations, and {}", cache, consequence);
        }
    }

    private void countDropped(long count) {
        dropped.addAndGet(count);
        droppedMeter.increment(count);
    }

    /** Begins a caller's invalidation. */
    public Attempt beginInvalidation(List<Target> targets) {
        return begin(Role.INVALIDATION, targets);
    }

    /** Begins a put. The targets are not deleted between {@link Attempt#ready} and {@link Attempt#end}. */
    public Attempt beginPut(List<Target> targets) {
        return begin(Role.PUT, targets);
    }

    /** Begins to repeat the targets that are still pending, and that no put is replacing. */
    Attempt beginRepetition(List<Target> targets) {
        return begin(Role.REPETITION, targets);
    }

    private enum Role {
        INVALIDATION,
        PUT,
        REPETITION
    }

    private Attempt begin(Role role, List<Target> targets) {
        if (!active) {
            return new Attempt(role, Map.of(), 0, DONE);
        }
        synchronized (this) {
            Map<Target, Entry> covered = new HashMap<>();
            CompletableFuture<Void> repetition = role == Role.REPETITION ? new CompletableFuture<>() : DONE;
            for (Target target : targets) {
                Entry entry = entries.get(target);
                if (entry == null
                        || covered.containsKey(target)
                        || (role == Role.REPETITION && (entry.runningPuts > 0 || puts.contains(target)))) {
                    continue;
                }
                covered.put(target, entry);
                if (role == Role.REPETITION) {
                    entry.repetition = repetition;
                } else if (role == Role.PUT) {
                    entry.runningPuts++;
                    repetition = entry.repetition.isDone() ? repetition : entry.repetition;
                }
            }
            return new Attempt(role, covered, sequence, repetition);
        }
    }

    /** A call to Redis whose success completes the invalidations of its targets that had failed before it began. */
    public final class Attempt {
        private final Role role;
        private final Map<Target, Entry> covered;
        private final long beganAt;
        private final CompletableFuture<Void> repetition;

        private Attempt(Role role, Map<Target, Entry> covered, long beganAt, CompletableFuture<Void> repetition) {
            this.role = role;
            this.covered = covered;
            this.beganAt = beganAt;
            this.repetition = repetition;
        }

        /** Completes when a put cannot overtake a repeated deletion. Never fails. */
        public CompletableFuture<Void> ready() {
            return repetition;
        }

        List<Target> targets() {
            return List.copyOf(covered.keySet());
        }

        /** Must be called exactly once. */
        public void end(boolean succeeded) {
            end(target -> succeeded);
        }

        void end(Predicate<Target> succeeded) {
            if (covered.isEmpty()) {
                return;
            }
            synchronized (PendingSet.this) {
                covered.forEach((target, entry) -> {
                    entry.runningPuts -= role == Role.PUT ? 1 : 0;
                    // An entry stays while it is being repeated, so that a put finds it and waits.
                    boolean removable = role == Role.REPETITION || entry.repetition.isDone();
                    if (succeeded.test(target)
                            && removable
                            && entry.failedAt <= beganAt
                            && entry.equals(entries.get(target))) {
                        remove(target);
                    }
                });
            }
            if (role == Role.REPETITION) {
                repetition.complete(null);
            }
        }
    }

    /** Returns what to repeat. Gives up the purge of an overflow if a newer policy forbids it. */
    synchronized List<Target> targets() {
        Entry purge = entries.get(Target.ALL);
        if (purge != null && !isPurgeable()) {
            LOG.warn(
                    "cache \"{}\" drops {} invalidations, because its new policy forbids a purge",
                    cache,
                    purge.replaced);
            countDropped(purge.replaced);
            remove(Target.ALL);
        }
        return new ArrayList<>(entries.keySet());
    }

    int size() {
        return entries.size();
    }

    /** Returns whether the sender's work has ended. */
    synchronized boolean deactivateIfEmpty() {
        active = !entries.isEmpty();
        warnedOfOverflow &= active;
        return !active;
    }

    /** Drops all invalidations, because the library is closed. */
    synchronized void dropAll() {
        if (!entries.isEmpty()) {
            LOG.warn(
                    "cache \"{}\" loses {} pending invalidations at shutdown; purge the cache when Redis is available",
                    cache,
                    entries.size());
            countDropped(entries.size());
            entries.keySet().forEach(this::remove);
        }
    }
}
