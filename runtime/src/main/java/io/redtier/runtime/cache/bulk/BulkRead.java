package io.redtier.runtime.cache.bulk;

import static java.util.Objects.requireNonNull;

import io.redtier.runtime.BulkCacheLoader;
import io.redtier.runtime.Lookup;
import io.redtier.runtime.Lookup.Source;
import io.redtier.runtime.RedisUnavailableException;
import io.redtier.runtime.cache.CacheMeters.Event;
import io.redtier.runtime.cache.CacheSnapshot;
import io.redtier.runtime.cache.CacheStore;
import io.redtier.runtime.cache.CacheVersion;
import io.redtier.runtime.cache.EntryDeletion;
import io.redtier.runtime.cache.FetchedEntry;
import io.redtier.runtime.cache.LeaseReply;
import io.redtier.runtime.cache.Origin;
import io.redtier.runtime.cache.fill.FoundValue;
import io.redtier.runtime.cache.fill.GatedCalls;
import io.redtier.runtime.cache.fill.LoaderCalls;
import io.redtier.runtime.cache.fill.Refresher;
import io.redtier.runtime.cache.format.ValueCodec.Decoded;
import io.redtier.runtime.cache.near.NearCache;
import io.redtier.runtime.document.CacheEntry.OnRedisFailure;
import io.redtier.runtime.load.BulkWait;
import io.redtier.runtime.load.Caller;
import io.redtier.runtime.load.LeaseAnswer;
import io.redtier.runtime.load.Load;
import io.redtier.runtime.load.Outcome;
import io.redtier.runtime.load.Turn;
import io.redtier.runtime.redis.RedisConnection.Repeat;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads many keys of one cache. It waits while other callers load all its missing keys, and otherwise loads them with one call of
 * the loader. Not thread-safe.
 */
public final class BulkRead<T> {
    private static final Logger LOG = LoggerFactory.getLogger(BulkRead.class);

    private static final int SMALLER_BATCH = 8;

    private final CacheSnapshot<T> snapshot;
    private final Refresher refresher;
    private final BulkCacheLoader<? extends T> loader;
    private final Map<String, CacheStore> stores = new HashMap<>();
    private final Map<String, NearCache.Mark> marks = new HashMap<>();
    private final Map<String, Lookup<T>> found = new LinkedHashMap<>();
    private final Caller caller = Caller.now();

    /** The missing keys whose Redis node has not answered. */
    private final Set<String> unreachable = new HashSet<>();

    /** Created when a key is missing, so that hits do not pay for the random name of a lease. */
    @SuppressWarnings("NullAway.Init")
    private BulkLeases<T> leases;

    private final BulkReloads<T> reloads;
    private final CacheVersion version;

    public BulkRead(CacheSnapshot<T> snapshot, Refresher refresher, BulkCacheLoader<? extends T> loader) {
        this.snapshot = snapshot;
        this.refresher = refresher;
        this.loader = loader;
        this.reloads = new BulkReloads<>(snapshot, stores);
        this.version = snapshot.latestVersion();
    }

    /** Returns a lookup for each key, in their order. */
    public Map<String, Lookup<T>> getAll(List<String> keys) {
        // Keeps the order, and looks up a duplicate key once.
        keys.forEach(key -> found.put(key, snapshot.nearHit(key)));
        try {
            read();
        } catch (RedisUnavailableException e) {
            useFallback(missing(), e);
        }
        if (found.containsValue(null)) {
            loadMissing();
        }
        return found;
    }

    private void useFallback(List<String> keys, RedisUnavailableException e) {
        snapshot.failIfConfigured(e);
        keys.forEach(key -> found.put(key, snapshot.stale(key)));
        unreachable.addAll(keys);
    }

    private List<String> missing() {
        return BulkFill.missing(found);
    }

    private void read() {
        List<String> asked = missing();
        asked.forEach(key -> {
            stores.put(key, snapshot.store(key));
            if (snapshot.hasNear()) {
                marks.put(key, snapshot.mark(key));
            }
        });
        if (asked.isEmpty()) {
            return;
        }
        snapshot.tagging().awaitRefresh();
        read(asked);
    }

    @SuppressWarnings("unchecked")
    private void read(List<String> asked) {
        Object[] entries = BulkFetch.of(
                snapshot,
                snapshot.policy().readFrom(),
                asked.stream()
                        .map(key -> requireNonNull(stores.get(key)).valueKey())
                        .toList());
        List<String> failed = new ArrayList<>();
        RedisUnavailableException reason = null;
        List<FetchedEntry<T>> fetched = new ArrayList<>();
        List<CacheStore> unreadable = new ArrayList<>();
        for (int i = 0; i < entries.length; i++) {
            String key = asked.get(i);
            if (entries[i] instanceof RedisUnavailableException e) {
                failed.add(key);
                reason = e;
                continue;
            }
            CacheStore store = stores.get(key);
            Decoded<T> entry = snapshot.decodeAnyAge(store, (List<byte[]>) entries[i], unreadable::add);
            if (entry != null && snapshot.isStale(entry.metadata())) {
                found.put(
                        key, reloads.stale(key).isPaused() ? reloads.stale(key).serve(entry) : null);
            } else if (entry != null) {
                if (snapshot.hasNear()) {
                    fetched.add(new FetchedEntry<>(key, store, marks.get(key), entry));
                }
                found.put(key, snapshot.hit(entry));
                refresher.refreshIfDue(
                        snapshot, key, entry, one -> loader.loadAll(Set.of(one)).get(one));
            }
        }
        FetchedEntry.keepNear(snapshot, fetched);
        if (!unreadable.isEmpty()) {
            EntryDeletion.invalidateAll(unreadable, Repeat.SAFE);
        }
        if (reason != null) {
            useFallback(failed, reason);
        }
    }

    private void loadMissing() {
        leases = new BulkLeases<>(snapshot, stores, marks, version);
        AtomicBoolean delayed = new AtomicBoolean();
        Runnable countDelay = () -> snapshot.meters().count(Event.WAIT, delayed.getAndSet(true) ? 0 : 1);
        try (BulkWait wait = snapshot.origin().loads().bulk(caller, countDelay)) {
            join(wait, missing());
            boolean alone = false;
            boolean waited = false;
            while (found.containsValue(null)) {
                Map<String, Turn> turns = wait.take();
                if (turns.isEmpty() && !alone && wait.await()) {
                    waited = true;
                } else if (turns.isEmpty() || alone) {
                    load(wait, waited);
                } else {
                    alone = carryOut(turns, wait);
                }
            }
        } catch (RuntimeException e) {
            found.putAll(reloads.lastGood(missing(), e));
        } finally {
            leases.release();
        }
    }

    private void join(BulkWait wait, Collection<String> keys) {
        Map<String, Boolean> polls = new LinkedHashMap<>();
        keys.stream().filter(key -> found.get(key) == null).forEach(key -> polls.put(key, !unreachable.contains(key)));
        wait.join(polls);
    }

    /** Returns whether this caller has to load a key. */
    private boolean carryOut(Map<String, Turn> turns, BulkWait wait) {
        Map<String, Turn.Ask> asks = new LinkedHashMap<>();
        Map<String, Turn.Found> stored = new LinkedHashMap<>();
        List<String> again = new ArrayList<>();
        List<String> failed = new ArrayList<>();
        RedisUnavailableException leaseFailure = null;
        boolean alone = false;
        for (Map.Entry<String, Turn> entry : turns.entrySet()) {
            String key = entry.getKey();
            if (entry.getValue() instanceof Turn.Ask ask) {
                asks.put(key, ask);
            } else if (entry.getValue() instanceof Turn.Found value) {
                stored.put(key, value);
                again.add(key);
            } else if (entry.getValue() instanceof Turn.Unavailable unavailable) {
                leaseFailure = unavailable.cause();
                failed.add(key);
            } else if (entry.getValue() instanceof Turn.Failed other && !other.concerns(found.keySet())) {
                alone = true;
            } else {
                found.put(key, snapshot.origin().outcome(snapshot, key, entry.getValue()));
                alone |= found.get(key) == null;
            }
        }
        try {
            take(
                    stored.keySet(),
                    key -> FoundValue.copy(requireNonNull(stored.get(key)), snapshot, requireNonNull(stores.get(key))));
            acquire(asks.keySet(), (key, turn) -> requireNonNull(asks.remove(key))
                            .finish(turn))
                    .forEach((key, answer) -> wait.expect(key, reply(key, requireNonNull(asks.remove(key)), answer)));
        } catch (RedisUnavailableException e) {
            // Only one of several Redis nodes may be down, so callers that would fail ask for themselves.
            boolean passedOn = snapshot.policy().onRedisFailure().mode() != OnRedisFailure.Mode.Fail
                    && !Thread.currentThread().isInterrupted();
            asks.values().forEach(ask -> ask.finish(passedOn ? new Turn.Unavailable(e) : null));
            leaseFailure = e;
            failed.addAll(asks.keySet());
        }
        if (leaseFailure != null) {
            found.putAll(reloads.withoutLeases(failed));
            alone |= failed.removeIf(reloads::isWithoutLease);
            failed.removeIf(key -> found.get(key) != null);
            if (!failed.isEmpty()) {
                useFallback(failed, leaseFailure);
            }
            again.addAll(failed);
        }
        join(wait, again);
        return alone;
    }

    private CompletableFuture<Turn> reply(String key, Turn.Ask ask, LeaseAnswer answer) {
        if (!reloads.contains(key)) {
            return ask.reply(answer);
        }
        // Other callers get the stale value, and must not wait for this load.
        ask.finish(null);
        return CompletableFuture.completedFuture(Turn.ALONE);
    }

    /** Requests leases, and takes the values that were stored meanwhile. Returns the answers for the other keys. */
    private Map<String, LeaseAnswer> acquire(Collection<String> keys, BiConsumer<String, Turn> onFound) {
        Map<String, LeaseAnswer> answers = new LinkedHashMap<>();
        List<String> open = List.copyOf(keys);
        // Smaller batches get the values that were too long. Other values without an answer were invalid.
        for (int batch = open.size(); !open.isEmpty(); batch = Math.max(1, batch / SMALLER_BATCH)) {
            for (int from = 0; from < open.size(); from += batch) {
                Map<String, LeaseReply> replies =
                        leases.acquire(open.subList(from, Math.min(open.size(), from + batch)));
                replies.forEach((key, reply) -> answers.compute(key, (same, earlier) -> reply.answer()));
                take(replies.keySet(), key -> reloads.value(key, requireNonNull(replies.get(key))))
                        .forEach(entry -> onFound.accept(
                                entry.key(),
                                new Turn.Found(new FoundValue(
                                        requireNonNull(replies.get(entry.key())).parts(),
                                        snapshot.codec(),
                                        entry.value()))));
            }
            open = open.stream()
                    .filter(key -> found.get(key) == null && !answers.containsKey(key))
                    .toList();
        }
        answers.keySet().removeIf(key -> found.get(key) != null);
        return answers;
    }

    /** Takes the values that other callers have loaded; {@code values} gives null for a key that has none. */
    private List<FetchedEntry<T>> take(Collection<String> keys, Function<String, Decoded<T>> values) {
        List<FetchedEntry<T>> fetched = keys.stream()
                .map(key -> new FetchedEntry<>(key, stores.get(key), marks.get(key), values.apply(key)))
                .filter(entry -> entry.value() != null)
                .toList();
        fetched.forEach(entry -> found.put(
                entry.key(),
                snapshot.isStale(entry.value().metadata())
                        ? reloads.stale(entry.key()).serve(entry.value())
                        : snapshot.averted(entry.value())));
        FetchedEntry.keepNear(
                snapshot,
                fetched.stream()
                        .filter(entry -> requireNonNull(found.get(entry.key())).source() != Source.STALE)
                        .toList());
        return fetched;
    }

    /** Loads all keys that are still missing. */
    private void load(BulkWait wait, boolean waited) {
        if (snapshot.policy().staleIfError() != null && !missing().stream().allMatch(leases::holds)) {
            // A key for which another caller is still asking Redis may have a stale value.
            renewLeases();
            if (missing().isEmpty()) {
                return;
            }
        }
        CompletableFuture<Turn> start = wait.load(
                missing().stream().filter(key -> !reloads.contains(key)).collect(Collectors.toSet()));
        boolean renews = waited || !start.isDone();
        Turn turn = snapshot.origin().loads().await(start, caller);
        if (!(turn instanceof Load load)) {
            if (!Thread.currentThread().isInterrupted()) {
                wait.rejected(turn);
            }
            missing().forEach(key -> found.put(key, snapshot.origin().outcome(snapshot, key, turn)));
            return;
        }
        BulkFill<T> fill = new BulkFill<>(load, snapshot, leases, reloads, found);
        try {
            if (renews) {
                renewLeases();
            }
            fill.finish(new Outcome.Value<>(fill.query(loader)));
        } catch (Throwable e) {
            fill.finish(new Outcome.Failed<>(e));
            throw e;
        }
    }

    private void renewLeases() {
        List<String> keys = missing().stream()
                .filter(key -> !unreachable.contains(key) && !reloads.isWithoutLease(key))
                .toList();
        keys.forEach(reloads::cancelIfPaused);
        try {
            acquire(keys, (key, value) -> {});
        } catch (RedisUnavailableException e) {
            found.putAll(reloads.withoutLeases(
                    keys.stream().filter(key -> found.get(key) == null).toList()));
            LOG.debug("cache \"{}\" could not renew its load leases", snapshot.name(), e);
        }
    }

    /** Loads the values of a cache that is not active. */
    public static <T> Map<String, Lookup<T>> bypass(
            Origin origin, List<String> keys, BulkCacheLoader<? extends T> loader) {
        Map<String, Lookup<T>> loaded = new LinkedHashMap<>();
        Set<String> distinct = new LinkedHashSet<>(keys);
        if (!distinct.isEmpty()) {
            new GatedCalls(origin, null)
                    .call(() -> {
                        origin.meters().count(Event.BYPASS, distinct.size());
                        return LoaderCalls.<T>loadAll(origin.cache(), distinct, loader);
                    })
                    .forEach((key, value) -> loaded.put(key, new Lookup<>(value, Source.BYPASS)));
        }
        return loaded;
    }
}
