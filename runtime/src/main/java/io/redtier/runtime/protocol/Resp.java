package io.redtier.runtime.protocol;

import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * A value of RESP 2: a reply or a command. Immutable.
 *
 * @param text  the content of a string or a number; otherwise empty
 * @param items the elements of an array; otherwise empty
 */
public record Resp(String text, List<Resp> items) {

    /** Converts a reply of a client library, which consists of lists, byte arrays, numbers and nulls. */
    public static Resp of(Object reply) {
        if (reply instanceof List<?> items) {
            return new Resp("", items.stream().map(Resp::of).toList());
        }
        Object value = reply instanceof byte[] bytes ? new String(bytes, StandardCharsets.UTF_8) : reply;
        return new Resp(value == null ? "" : value.toString(), List.of());
    }

    /** Returns 0 for a string that is not a number, or is so large that sums could overflow. */
    static long number(String text) {
        try {
            return text.isEmpty() || text.length() > 18 ? 0 : Long.parseLong(text);
        } catch (NumberFormatException e) {
            return 0;
        }
    }

    /** Returns the text of each element. */
    public List<String> texts() {
        return items.stream().map(Resp::text).toList();
    }
}
