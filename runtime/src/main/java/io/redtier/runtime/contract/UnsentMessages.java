package io.redtier.runtime.contract;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * The messages that a script could not publish after its writes, and leaves to its caller. ElastiCache Serverless refuses a channel
 * outside the hash slot of the script's keys. The script then replies {@code {"@unsent", reply, channel, message...}}.
 *
 * @param reply what the script replies if it can publish
 */
public record UnsentMessages(Object reply, byte[] channel, List<byte[]> messages) {
    private static final String MARK = "@unsent";
    private static final byte[] MARK_BYTES = MARK.getBytes(StandardCharsets.US_ASCII);

    /** Returns whether a script can reply in this way. The replies of other scripts may begin with an application's data. */
    public static boolean areLeftBy(String source) {
        return source.contains("'" + MARK + "'");
    }

    /** Returns the messages in the raw reply of such a script, if there are any. */
    public static Optional<UnsentMessages> in(Object raw) {
        if (raw instanceof List<?> parts
                && parts.size() > 3
                && parts.getFirst() instanceof byte[] mark
                && Arrays.equals(mark, MARK_BYTES)) {
            return Optional.of(new UnsentMessages(
                    parts.get(1),
                    (byte[]) parts.get(2),
                    parts.stream().skip(3).map(byte[].class::cast).toList()));
        }
        return Optional.empty();
    }
}
