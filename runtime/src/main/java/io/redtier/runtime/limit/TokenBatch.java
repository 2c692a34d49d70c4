package io.redtier.runtime.limit;

import io.redtier.runtime.Decision;
import io.redtier.runtime.document.LimitEntry;
import io.redtier.runtime.redis.script.Script;
import io.redtier.runtime.redis.script.ScriptCall;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;

/** Tokens that this instance has reserved for one subject with {@code limits_reserve.lua}. Not thread-safe. */
final class TokenBatch {
    private static final Script RESERVE = Script.load("limits_reserve");
    static final long LONGEST_USE_NANOS = Duration.ofSeconds(1).toNanos();
    /** A bucket that refills faster than this allows would need a new batch too often. */
    private static final long SHORTEST_USE_NANOS = Duration.ofMillis(50).toNanos();
    /** Redis rounds the end of a window to 1 ms, and its clock may run slightly faster. */
    private static final long WINDOW_MARGIN_NANOS = Duration.ofMillis(2).toNanos();
    /** The tokens of a window can be returned late without harm. */
    private static final long WINDOW_OPEN_MILLIS = 60_000;
    /** A batch of a bucket is open for twice its time of use, in which at most a tenth of the bucket may drain. */
    private static final int USES_PER_REFILL = 20;

    private final String member;
    private final long free;
    private final long place;
    private final long expires;
    private final long resets;
    private long tokens;

    /**
     * Decodes a reply of the script.
     *
     * @param asked when the call was sent; the tokens expire by this time, which is never later than the time in Redis
     */
    TokenBatch(LimitEntry limit, String id, byte[] reply, long asked, long now) {
        ByteBuffer numbers = ByteBuffer.wrap(reply);
        tokens = (long) numbers.getDouble();
        member = id + ":" + tokens;
        free = (long) numbers.getDouble();
        resets = now + (long) (numbers.getDouble() * 1_000);
        long windowLeft = (long) (numbers.getDouble() * 1_000) - WINDOW_MARGIN_NANOS;
        expires = asked + (isBucket(limit) ? useNanos(limit) : Math.min(useNanos(limit), windowLeft));
        place = (long) numbers.getDouble();
    }

    /** Returns for how long the tokens of a batch may be used, or 0 if the limit reserves no tokens. */
    static long useNanos(LimitEntry limit) {
        LimitEntry.Rate rate = limit.rate();
        if (limit.reservation() == null || rate.allowsNothing()) {
            return 0;
        }
        if (!isBucket(limit)) {
            return LONGEST_USE_NANOS;
        }
        double refillMillis = (double) rate.window().toMillis() * rate.capacity() / rate.limit();
        long nanos = (long) Math.min(LONGEST_USE_NANOS, Math.floor(refillMillis / USES_PER_REFILL) * 1e6);
        return nanos < SHORTEST_USE_NANOS ? 0 : nanos;
    }

    private static boolean isBucket(LimitEntry limit) {
        return limit.algorithm() == LimitEntry.Algorithm.TokenBucket
                || limit.algorithm() == LimitEntry.Algorithm.LeakyBucket;
    }

    static String newId() {
        return HexFormat.of().toHexDigits(ThreadLocalRandom.current().nextLong());
    }

    /**
     * Returns the call that exchanges one batch for the next.
     *
     * @param call     a request of the subject
     * @param previous the batch whose unused tokens are returned, and which must not be used again; null if there is none
     * @param wanted   the size of the next batch, or 0
     */
    static ScriptCall exchange(LimitCall call, TokenBatch previous, String id, long wanted) {
        LimitEntry limit = call.policy();
        String key = call.limit().key(call.subject());
        ByteBuffer numbers = ByteBuffer.allocate(5 * Double.BYTES)
                .putDouble((double) smallest(call))
                .putDouble(limit.reservation().percent())
                .putDouble((double) (isBucket(limit) ? 2 * useNanos(limit) / 1_000_000 : WINDOW_OPEN_MILLIS))
                .putDouble((double) (previous == null ? 0 : previous.tokens))
                .putDouble((double) (previous == null ? 0 : previous.place));
        return new ScriptCall(
                RESERVE,
                List.of(key, key + ":reserved"),
                List.of(
                        LimitArgument.of(limit, wanted),
                        numbers.array(),
                        (previous == null ? "" : previous.member).getBytes(StandardCharsets.US_ASCII),
                        id.getBytes(StandardCharsets.US_ASCII)),
                null);
    }

    /** Returns the size below which a batch would not save round trips. */
    static long smallest(LimitCall call) {
        return 5 * call.cost();
    }

    boolean isEmpty() {
        return tokens == 0;
    }

    boolean covers(long cost, long now) {
        return cost <= tokens && now - expires < 0;
    }

    /** Spends the cost of a call that this batch {@link #covers}. */
    Decision.Limit spend(LimitCall call, long now) {
        tokens -= call.cost();
        Duration reset = Duration.ofNanos(Math.max(0, resets - now));
        return call.answer(true, true, free + tokens, reset, Duration.ZERO, Duration.ZERO, place);
    }
}
