package io.redtier.runtime.tag;

import io.redtier.runtime.RedisUnavailableException;
import io.redtier.runtime.async.AsyncOperations;
import io.redtier.runtime.contract.TagCalls;
import io.redtier.runtime.document.CacheEntry;
import io.redtier.runtime.redis.AsyncCalls;
import io.redtier.runtime.redis.RedisConnection;
import io.redtier.runtime.redis.RedisConnection.Repeat;
import io.redtier.runtime.redis.script.Script;
import io.redtier.runtime.redis.script.ScriptCall;
import io.redtier.runtime.redis.script.ScriptValues;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.AtomicReference;

/**
 * A local copy of the log of invalidated tags, for one key prefix in one Redis (see {@code cache_tags.lua}). A read checks
 * the tags of a value against this copy, and first fetches the new invalidations if the copy is older than a second. Futures
 * complete in threads that must not be blocked. Thread-safe.
 */
public final class TagLog {
    /** Takes the place of the cache's name in a message about tags, which older libraries therefore ignore. */
    public static final String MESSAGE = "@tags";

    private static final long MAX_AGE_NANOS = Duration.ofSeconds(1).toNanos();
    private static final Script LOG = Script.load(TagCalls.LOG);
    private static final Script GENERATION = Script.load(TagCalls.GENERATION);
    private static final int MAX_TAGS_PER_CALL = 1_000;
    private static final int REJECTION_SLOTS = 1_024;
    private static final CompletableFuture<Void> DONE = CompletableFuture.completedFuture(null);

    private final RedisConnection redis;
    private final String keyPrefix;
    private final AsyncCalls calls;
    private final TagIndex index = new TagIndex();
    /** The highest position in any value that was read. If the log ends before it, a failover has lost invalidations. */
    private final AtomicLong seen = new AtomicLong();
    /** By the hash of a key, the position after that of the last invalid value. */
    private final AtomicLongArray rejected = new AtomicLongArray(REJECTION_SLOTS);

    private final Set<CompletableFuture<Long>> awaitedPositions = ConcurrentHashMap.newKeySet();
    private final AtomicReference<CompletableFuture<Void>> fetching = new AtomicReference<>();
    private volatile long checkedAt = System.nanoTime() - MAX_AGE_NANOS;
    private volatile long doubtedAt = checkedAt;

    TagLog(RedisConnection redis, String keyPrefix, AsyncCalls calls) {
        this.redis = redis;
        this.keyPrefix = keyPrefix;
        this.calls = calls;
    }

    /** Returns the position for a value whose load begins now. */
    public long position() {
        return index.position().version();
    }

    /** Returns the position after a {@link #refresh}, and before this instance's later invalidations. Never fails. */
    @SuppressWarnings("CollectionUndefinedEquality") // futures are compared by identity
    public CompletableFuture<Long> latestPosition() {
        CompletableFuture<Long> latest = refresh().handle((done, unavailable) -> position());
        if (!latest.isDone()) {
            awaitedPositions.add(latest);
            Future<?> unused = latest.thenRun(() -> awaitedPositions.remove(latest));
        }
        return latest;
    }

    /** Returns whether no known invalidation applies to a value. */
    public boolean isCurrent(EntryTags tags) {
        return index.isCurrent(tags);
    }

    /** Returns a number that differs between two loads of a value if its tags differ, or if a tag was invalidated in between. */
    public int fingerprint(EntryTags tags) {
        return index.fingerprint(tags);
    }

    /** As {@link #isCurrent}, for a value that was just read from Redis. */
    public boolean accepts(String redisKey, EntryTags tags) {
        if (tags.position() > seen.get()) {
            seen.accumulateAndGet(tags.position(), Math::max);
        }
        if (index.isCurrent(tags)) {
            return true;
        }
        reject(redisKey, tags);
        return false;
    }

    /** Makes the lease script treat a value that was just read as absent. */
    public void reject(String redisKey, EntryTags tags) {
        rejected.accumulateAndGet(slot(redisKey), tags.position() + 1, Math::max);
    }

    /** Returns the position below which the lease script must treat a value as absent, because it cannot check tags. */
    public long acceptedFrom(String redisKey) {
        return rejected.get(slot(redisKey));
    }

    private static int slot(String redisKey) {
        return Math.floorMod(redisKey.hashCode(), REJECTION_SLOTS);
    }

    /** Makes the next read fetch new invalidations, because a message may have been missed. */
    public void expire() {
        doubtedAt = System.nanoTime();
    }

    /** Completes when the copy has all invalidations that are a second old now. Fails if Redis is unavailable. */
    public CompletableFuture<Void> refresh() {
        long oldest = System.nanoTime() - MAX_AGE_NANOS;
        long doubted = doubtedAt;
        return refreshSince(doubted - oldest > 0 ? doubted : oldest);
    }

    private CompletableFuture<Void> refreshSince(long time) {
        return checkedAt - time > 0 ? DONE : sharedFetch().thenCompose(done -> refreshSince(time));
    }

    private CompletableFuture<Void> sharedFetch() {
        CompletableFuture<Void> own = new CompletableFuture<>();
        CompletableFuture<Void> running = fetching.compareAndExchange(null, own);
        if (running != null) {
            return running;
        }
        long started = System.nanoTime();
        Future<?> unused = DONE.thenCompose(begun -> calls.eval(
                        redis, scriptCall(LOG, TagCalls.read(keyPrefix, index.position(), seen.get())), Repeat.READ))
                .thenAccept(reply -> {
                    if (apply((List<?>) reply)) {
                        checkedAt = started;
                    }
                })
                .whenComplete((done, failure) -> {
                    fetching.set(null);
                    if (failure == null) {
                        own.complete(null);
                    } else {
                        own.completeExceptionally(unavailable(AsyncOperations.cause(failure)));
                    }
                });
        return own;
    }

    /** Reads then follow {@code onRedisFailure}, also while this instance is being closed. */
    private RedisUnavailableException unavailable(Throwable cause) {
        return cause instanceof RedisUnavailableException unavailable
                ? unavailable
                : new RedisUnavailableException("of key prefix " + keyPrefix, cause.toString(), cause);
    }

    /** Adds a page of the log, and returns whether it was the last. */
    private boolean apply(List<?> reply) {
        long floor = (Long) reply.get(0);
        TagCalls.Position last = new TagCalls.Position(floor, "");
        for (int i = 2; i < reply.size(); i += 2) {
            last = new TagCalls.Position((Long) reply.get(i + 1), ScriptValues.text(reply.get(i)));
            index.add(HexFormat.fromHexDigitsToLong(last.tag()), last.version());
        }
        index.raiseFloor(floor);
        index.advance(last);
        return position() >= (Long) reply.get(1);
    }

    /** @param caches those with this log's key prefix and Redis, by name */
    CompletableFuture<Void> invalidate(Map<String, CacheEntry> caches, long[] hashes) {
        CompletableFuture<Void> logged = CompletableFuture.allOf(awaitedPositions.toArray(CompletableFuture<?>[]::new));
        for (int from = 0; from < hashes.length; from += MAX_TAGS_PER_CALL) {
            long[] some = Arrays.copyOfRange(hashes, from, Math.min(hashes.length, from + MAX_TAGS_PER_CALL));
            logged = logged.thenCompose(
                    done -> eval(LOG, TagCalls.invalidate(caches, some, index.position(), seen.get()))
                            .thenAccept(reply -> invalidated(some, (List<?>) reply)));
        }
        List<CompletableFuture<?>> all = new ArrayList<>(List.of(logged));
        TagCalls.generations(caches).forEach(call -> all.add(eval(GENERATION, call)));
        return CompletableFuture.allOf(all.toArray(CompletableFuture<?>[]::new));
    }

    /**
     * As {@link #invalidate} for at most one call's tags. Runs in the caller's thread, so it also works at shutdown.
     *
     * @param cache the only cache whose generation is written, because the others may be on a shard that is down
     */
    void invalidateNow(Map<String, CacheEntry> caches, String cache, long[] hashes) {
        TagCalls.Call logged = TagCalls.invalidate(caches, hashes, index.position(), seen.get());
        invalidated(hashes, (List<?>) redis.eval(scriptCall(LOG, logged), Repeat.SAFE));
        if (caches.containsKey(cache)) {
            TagCalls.generations(Map.of(cache, caches.get(cache)))
                    .forEach(call -> redis.eval(scriptCall(GENERATION, call), Repeat.SAFE));
        }
    }

    private void invalidated(long[] hashes, List<?> reply) {
        addUpTo(hashes, (Long) reply.get(1));
        if (!apply(reply)) {
            expire();
        }
    }

    private void addUpTo(long[] hashes, long lastVersion) {
        for (int i = 0; i < hashes.length; i++) {
            index.add(hashes[i], lastVersion - (hashes.length - 1 - i));
        }
    }

    /** Applies an invalidation that Redis has published. */
    public void onMessage(String message) {
        String[] words = message.split(" ", -1);
        long head = Long.parseLong(words[2]);
        addUpTo(
                Arrays.stream(words, 3, words.length)
                        .mapToLong(HexFormat::fromHexDigitsToLong)
                        .toArray(),
                head);
        index.raiseFloor(Long.parseLong(words[0]));
        if (Long.parseLong(words[1]) == position()) {
            index.advance(new TagCalls.Position(head, words[words.length - 1]));
        } else if (head > position()) {
            expire();
        }
    }

    private CompletableFuture<Object> eval(Script script, TagCalls.Call call) {
        return calls.eval(redis, scriptCall(script, call), Repeat.SAFE);
    }

    private static ScriptCall scriptCall(Script script, TagCalls.Call call) {
        List<byte[]> arguments =
                call.arguments().stream().map(ScriptValues::bytes).toList();
        return new ScriptCall(script, call.keys(), arguments, null);
    }
}
