package io.redtier.runtime.cache;

import io.redtier.runtime.cache.format.UnpackLimit;
import io.redtier.runtime.load.LeaseAnswer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * The reply to a request for a lease.
 *
 * @param parts the value, if it has been stored meanwhile and is not too long; else empty
 * @param answer null if there is a value
 * @param omittedBytes the size of a value that is too long; else 0
 */
public record LeaseReply(List<byte[]> parts, LeaseAnswer answer, long omittedBytes) {

    private LeaseReply(List<byte[]> parts, LeaseAnswer answer) {
        this(parts, answer, 0);
    }

    /** See {@code cache_lease.lua}. */
    @SuppressWarnings("unchecked")
    public static LeaseReply of(Object reply) {
        List<?> list = (List<?>) reply;
        return switch (Math.toIntExact((Long) list.get(0))) {
            case 0 ->
                new LeaseReply(
                        List.of(), held(new String((byte[]) list.get(1), StandardCharsets.UTF_8), (Long) list.get(2)));
            case 1 ->
                new LeaseReply(
                        list.get(1) instanceof byte[] string ? List.of(string) : (List<byte[]>) list.get(1), null);
            case 2 -> new LeaseReply(List.of(), new LeaseAnswer.Granted());
            case 3 -> new LeaseReply(List.of(), new LeaseAnswer.Denied());
            default -> new LeaseReply(List.of(), null, (Long) list.get(1));
        };
    }

    private static LeaseAnswer held(String owner, long millisLeft) {
        return new LeaseAnswer.Held(owner.startsWith("l") ? owner : null, TimeUnit.MILLISECONDS.toNanos(millisLeft));
    }

    /** Returns this reply, or fails if it omits a value for which this process has no memory. */
    public LeaseReply orExceeded() {
        if (omittedBytes > 0) {
            throw new UnpackLimit.ExceededException(omittedBytes);
        }
        return this;
    }

    public boolean granted() {
        return answer instanceof LeaseAnswer.Granted;
    }
}
