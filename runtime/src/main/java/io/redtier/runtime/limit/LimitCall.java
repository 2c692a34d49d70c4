package io.redtier.runtime.limit;

import io.redtier.runtime.Decision;
import io.redtier.runtime.document.LimitEntry;
import io.redtier.runtime.redis.script.ScriptCall;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;

/**
 * Asks {@code limits.lua} about one limit, and decodes the reply.
 *
 * @param limit   the limit
 * @param subject the key that is counted
 * @param cost    1 or more
 * @param place   where the request was counted, to give it back; the ID of the permit to take, or of the request; else 0
 * @param releasing the IDs of permits to release, or of requests to refund, before this call is counted
 */
record LimitCall(PreparedLimit limit, String subject, long cost, long place, List<Long> releasing) {
    LimitCall(PreparedLimit limit, String subject, long cost, long place) {
        this(limit, subject, cost, place, List.of());
    }

    /** A request that is not counted yet. */
    LimitCall(PreparedLimit limit, String subject, long cost) {
        this(limit, subject, cost, 0);
    }

    /** What is to be done with the cost. */
    enum Mode {
        COUNT("1"),
        PEEK("0"),
        REFUND("-1"),
        /** Counts even above the limit. */
        CHARGE("+"),
        /** Peeks, and shows a debt as a negative remainder. */
        USAGE("?");

        // Nobody writes into it.
        @SuppressWarnings("ImmutableEnumChecker")
        private final byte[] argument;

        Mode(String argument) {
            this.argument = argument.getBytes(StandardCharsets.US_ASCII);
        }

        byte[] argument() {
            return argument;
        }
    }

    LimitEntry policy() {
        return limit.policy();
    }

    /** Returns whether this check counts the request under the ID in {@link #place}. */
    boolean hasRequestId() {
        return place != 0 && !limit.isConcurrency();
    }

    static List<String> keys(List<LimitCall> calls) {
        List<String> keys = new ArrayList<>(calls.size());
        for (LimitCall call : calls) {
            keys.add(call.limit.key(call.subject));
        }
        return keys;
    }

    static List<byte[]> arguments(Mode mode, List<LimitCall> calls) {
        List<byte[]> all = new ArrayList<>(calls.size() + 1);
        all.add(mode.argument);
        for (LimitCall call : calls) {
            all.add(call.limit.argument(mode, call));
        }
        return all;
    }

    /** The answers of a script's reply. */
    static List<Decision.Limit> answers(Mode mode, List<LimitCall> calls, byte[] reply) {
        ByteBuffer numbers = ByteBuffer.wrap(reply);
        List<Decision.Limit> answers = new ArrayList<>(calls.size());
        for (LimitCall call : calls) {
            answers.add(call.answer(mode, numbers));
        }
        return answers;
    }

    /** The answer at the place where the numbers stand, which go on to behind it. */
    Decision.Limit answer(Mode mode, ByteBuffer numbers) {
        boolean counted = numbers.getDouble() == 1 && mode == Mode.COUNT;
        boolean within = numbers.getDouble() == 1;
        Decision.Limit answer = answer(
                within,
                counted && within && (place != 0 || !limit.isConcurrency()),
                (long) numbers.getDouble(),
                micros(numbers.getDouble()),
                micros(numbers.getDouble()),
                micros(numbers.getDouble()),
                (long) numbers.getDouble());
        limit.observe(answer.place(), answer.resetAfter());
        return answer;
    }

    /** Asks for it to be counted. */
    ScriptCall count() {
        return hasRequestId() ? RefundableCalls.count(List.of(this)) : limit.count(this);
    }

    /** Asks for a request to be counted by limits whose keys share a slot. */
    static ScriptCall count(List<LimitCall> calls) {
        if (calls.size() == 1) {
            return calls.get(0).count();
        }
        return calls.stream().anyMatch(LimitCall::hasRequestId) ? RefundableCalls.count(calls) : of(Mode.COUNT, calls);
    }

    /** Asks limits whose keys share a slot. */
    static ScriptCall of(Mode mode, List<LimitCall> calls) {
        return new ScriptCall(PreparedLimit.LIMITS, keys(calls), arguments(mode, calls), null);
    }

    Decision.Limit answer(
            boolean within,
            boolean counted,
            long remaining,
            Duration reset,
            Duration retry,
            Duration delay,
            long place) {
        return new Decision.Limit(
                limit.name(), policy(), subject, cost, within, counted, remaining, reset, retry, delay, place);
    }

    private static Duration micros(double number) {
        return number == 0 ? Duration.ZERO : Duration.of((long) number, ChronoUnit.MICROS);
    }
}
