package io.redtier.runtime.limit;

import io.redtier.runtime.document.LimitEntry;
import io.redtier.runtime.limit.LimitCall.Mode;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * Reads one subject's usage of a limit with {@code limits.lua}, for callers that have their own connection to Redis.
 * Nothing is counted. Immutable.
 */
public final class SubjectUsage {
    private final PreparedLimit selected;
    private final LimitCall call;

    /**
     * The state of a subject.
     *
     * @param used       the cost that counts against the limit, or the permits held; exceeds the limit during a debt
     * @param limit      how much the subject may use
     * @param resetAfter the time until nothing counts any more; zero for permits
     * @param periodEnd  the end of a calendar quota's period in ms since 1970; 0 for other algorithms
     */
    public record Usage(long used, long limit, Duration resetAfter, long periodEnd) {}

    /**
     * @param subject as decisions and top keys show it
     * @param plan    the subject's plan, or null for the default rate; an override takes precedence
     * @param clock   the time in ms since 1970
     */
    public SubjectUsage(String name, LimitEntry limit, String subject, String plan, LongSupplier clock) {
        PreparedLimit prepared = new PreparedLimit(name, limit, clock);
        String bounded = LimitKey.bounded(subject);
        selected = prepared.select(bounded, plan);
        call = new LimitCall(selected.policy().rate().allowsNothing() ? prepared.anyCounting() : selected, bounded, 1);
    }

    /** Returns the value of one key part as it appears in a subject. A secret value that is already hashed is kept. */
    public static String part(String value, boolean clientAddress, boolean secret) {
        String counted = clientAddress ? LimitKey.client(value) : value;
        if (!secret) {
            return LimitKey.escape(counted);
        }
        return value.matches("sha256:[0-9a-f]{32}") ? value : SecretValues.hash(counted);
    }

    /** Returns the value of a header as limits count it: a credential has the usual spelling of its scheme. */
    public static String headerValue(String header, String value) {
        return CredentialSpelling.usual(header, value);
    }

    /** Returns the Redis key that holds the usage. Deleting the key resets the usage. */
    public String key() {
        return call.limit().key(call.subject());
    }

    /** Returns the arguments for {@code limits.lua}. */
    public List<byte[]> arguments() {
        return LimitCall.arguments(Mode.USAGE, List.of(call));
    }

    /** Decodes the reply of {@code limits.lua}. */
    public Usage read(byte[] reply) {
        var answer = call.answer(Mode.USAGE, ByteBuffer.wrap(reply));
        return new Usage(
                call.policy().rate().capacity() - answer.remaining(),
                selected.policy().rate().capacity(),
                answer.resetAfter(),
                call.policy().calendar() == null ? 0 : answer.place());
    }
}
