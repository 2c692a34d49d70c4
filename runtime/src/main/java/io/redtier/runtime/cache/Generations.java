package io.redtier.runtime.cache;

import io.redtier.runtime.RedisUnavailableException;
import io.redtier.runtime.document.CacheEntry;
import io.redtier.runtime.document.CacheEntry.ReadFrom;
import io.redtier.runtime.redis.AsyncCalls;
import io.redtier.runtime.redis.EntryReads;
import io.redtier.runtime.redis.PipelinedCalls;
import io.redtier.runtime.redis.RedisConnection;
import io.redtier.runtime.redis.RedisConnection.Repeat;
import io.redtier.runtime.redis.script.Script;
import io.redtier.runtime.redis.script.ScriptCall;
import io.redtier.runtime.redis.script.ScriptValues;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks the generation of a cache. Values of an earlier generation count as absent, so that one write invalidates all
 * of them. This is a local copy of the number in Redis: a copy older than {@link #MAX_AGE} is refreshed by the next
 * read, in the same round trip, and a value of a later generation updates it, too. Thread-safe.
 */
public final class Generations {
    /** Longest time that a process serves values after another invalidated the whole cache. */
    static final Duration MAX_AGE = Duration.ofSeconds(1);

    private static final Logger LOG = LoggerFactory.getLogger(Generations.class);
    private static final Script NEXT = Script.load("cache_generation");
    private static final Script CHECK = Script.load("cache_generation_check");
    private static final Duration LONGEST_LOAD = Duration.ofDays(1);
    private static final Duration LONGEST_KEPT = Duration.ofDays(30);
    /** Both keys are checked this often, so that Redis is unlikely to evict both in between. */
    private static final Duration MAX_AGE_OF_COPY = Duration.ofSeconds(10);

    private final RedisConnection redis;
    private final String key;
    private final String copyKey;
    private final Executor background;
    private final AtomicBoolean repairing = new AtomicBoolean();
    private final AtomicLong current = new AtomicLong();
    private volatile long checkedAt = System.nanoTime() - MAX_AGE.toNanos();
    private volatile long doubtedAt = checkedAt;
    private volatile long raisedAt = checkedAt;
    private volatile long copyCheckedAt = System.nanoTime() - MAX_AGE_OF_COPY.toNanos();
    private volatile Duration kept = LONGEST_KEPT;
    private volatile boolean usesTags;
    private volatile boolean mayPurge;
    /** What a Redis that evicts holds until the first purge, see {@code cache_generation_check.lua}; otherwise 0. */
    private volatile long placeholder;
    /** The last generation that applies only to readers without tags, see {@code cache_tags_generation.lua}. */
    private volatile long withoutTags;

    /**
     * @param key     where Redis holds it
     * @param copyKey where it holds it once more, since a cache's Redis may evict any key
     */
    Generations(RedisConnection redis, String key, String copyKey, Executor background) {
        this.background = background;
        this.redis = redis;
        this.key = key;
        this.copyKey = copyKey;
    }

    /** Whether it is that of a cache in this Redis, over the same connection. */
    boolean isIn(RedisConnection other) {
        return redis.equals(other);
    }

    /** The last known generation, without a round trip. */
    public long current() {
        return current.get();
    }

    /** Notes the generation of a value or message that was read. */
    void observe(long generation) {
        if (generation > current.get()) {
            raisedAt = System.nanoTime();
            current.accumulateAndGet(generation, Math::max);
        }
    }

    /** Applies a policy. With tags, generations that an invalidation of tags has started do not apply. */
    void follow(CacheEntry policy) {
        usesTags = policy.hasTags();
        mayPurge = !policy.holdsOnlyCopy();
    }

    /** Notes the generation of a message. */
    void announced(String generation) {
        if (!isOnlyWithoutTags(generation.charAt(0))) {
            observe(Long.parseLong(generation));
        }
    }

    private boolean isOnlyWithoutTags(int firstDigit) {
        return usesTags && firstDigit == '0';
    }

    /** Makes the next read refresh the local copy, however young it is: a change may have been missed. */
    public void expire() {
        doubtedAt = System.nanoTime();
    }

    /** Reads an entry, together with the generation if the local copy is too old. */
    List<byte[]> readWith(ReadFrom from, String valueKey, boolean hash) {
        if (!isAged()) {
            return EntryReads.read(redis, from, valueKey, hash);
        }
        long before = System.nanoTime();
        EntryReads.WithString both = EntryReads.readWithString(redis, from, valueKey, hash, key);
        update(both.string(), before);
        return both.entry();
    }

    /** As {@link PipelinedCalls#readStarts}, together with the generation if the local copy is too old. */
    public List<Object> readStartsWith(ReadFrom from, List<String> valueKeys, int longest) {
        if (!isAged()) {
            return PipelinedCalls.readStarts(redis, from, valueKeys, longest);
        }
        long before = System.nanoTime();
        List<String> all = new ArrayList<>(valueKeys);
        all.add(key);
        List<Object> found = PipelinedCalls.readStarts(redis, from, all, longest);
        Object generation = found.get(valueKeys.size());
        if (!(generation instanceof RedisUnavailableException)) {
            update((byte[]) generation, before);
        }
        return found.subList(0, valueKeys.size());
    }

    /** The generation, refreshed if the local copy is too old and Redis is available. */
    public long latest() {
        if (isAged()) {
            try {
                fetch();
            } catch (RedisUnavailableException e) {
                LOG.debug("could not refresh the cache generation {}", key, e);
            }
        }
        return current.get();
    }

    /** Refreshes the local copy, and fails if Redis is unavailable. */
    public void fetch() {
        long before = System.nanoTime();
        update(redis.get(key), before);
    }

    /** As {@link #latest}, for callers that hold no thread: {@link #current} is the latest then. Never fails. */
    CompletableFuture<Void> refresh(AsyncCalls calls, ReadFrom from) {
        if (!isAged()) {
            return CompletableFuture.completedFuture(null);
        }
        long before = System.nanoTime();
        return calls.read(redis, from, key, false).handle((stored, failure) -> {
            if (failure == null) {
                update(stored.isEmpty() ? null : stored.get(0), before);
            }
            return null;
        });
    }

    /**
     * Starts a new generation, which invalidates the whole cache.
     *
     * @param ttl     longest ttl of a value
     * @param channel of invalidations; empty: none
     * @param message start of the message; the generation follows
     */
    public void next(Duration ttl, String channel, String message) {
        kept = ttl.multipliedBy(2).plus(LONGEST_LOAD);
        observe((Long) redis.eval(publishCall(channel, message), Repeat.SAFE));
    }

    /** As {@link #next(Duration, String, String)}, for callers that hold no thread. */
    public CompletableFuture<Void> next(AsyncCalls calls, Duration ttl, String channel, String message) {
        kept = ttl.multipliedBy(2).plus(LONGEST_LOAD);
        return calls.eval(redis, publishCall(channel, message), Repeat.SAFE)
                .thenAccept(generation -> observe((Long) generation));
    }

    private ScriptCall publishCall(String channel, String message) {
        return new ScriptCall(
                NEXT,
                List.of(key, copyKey),
                List.of(
                        ScriptValues.bytes(kept.toMillis()),
                        ScriptValues.bytes(channel),
                        ScriptValues.bytes(message),
                        ScriptValues.bytes("")),
                null);
    }

    /** Returns whether the local copy is too old for a read. */
    public boolean isAged() {
        long checked = checkedAt;
        return checked - doubtedAt < 0 || System.nanoTime() - checked >= MAX_AGE.toNanos();
    }

    private void update(byte[] stored, long checked) {
        boolean due = checked - copyCheckedAt >= MAX_AGE_OF_COPY.toNanos();
        long found = stored == null ? 0 : number(stored);
        if (stored != null && isOnlyWithoutTags(stored[0])) {
            // An invalidation of tags may have overwritten a generation that this process has not seen.
            if ((found == withoutTags && !due) || check(checked)) {
                withoutTags = found;
                checkedAt = checked;
            }
            return;
        }
        observe(found);
        // Redis has lost a generation: by eviction, or in a failover.
        boolean lost = found != known() && (found <= 0 || checked - raisedAt > 0);
        // A generation that is only for readers without tags must not reach the copy.
        if (lost || (due && (stored == null || stored[0] != '0'))) {
            check(checked);
        }
        checkedAt = checked;
    }

    private long known() {
        return current() > 0 ? current() : placeholder;
    }

    /** Compares both keys with what this process knows. Returns false if Redis is unavailable. */
    private boolean check(long checked) {
        copyCheckedAt = checked;
        return runCheck(false);
    }

    private boolean runCheck(boolean repair) {
        List<byte[]> arguments = LongStream.of(kept.toMillis(), known(), mayPurge ? 1 : 0, withoutTags, repair ? 1 : 0)
                .mapToObj(ScriptValues::bytes)
                .toList();
        try {
            List<?> reply = (List<?>) redis.eval(
                    new ScriptCall(CHECK, List.of(key, copyKey), arguments, null), repair ? Repeat.SAFE : Repeat.READ);
            observe((Long) reply.get(0));
            placeholder = Math.min(0, (Long) reply.get(0));
            if (ScriptValues.isOne(reply.get(1))) {
                repairLater();
            }
            return true;
        } catch (RedisUnavailableException e) {
            LOG.debug("could not check the cache generation {}", key, e);
            return false;
        }
    }

    /** A read must not wait for a write, which Redis may have paused. */
    private void repairLater() {
        if (!repairing.compareAndSet(false, true)) {
            return;
        }
        try {
            background.execute(() -> {
                try {
                    runCheck(true);
                } finally {
                    repairing.set(false);
                }
            });
        } catch (RejectedExecutionException e) {
            repairing.set(false);
        }
    }

    private static long number(byte[] stored) {
        return Long.parseLong(new String(stored, StandardCharsets.US_ASCII));
    }
}
