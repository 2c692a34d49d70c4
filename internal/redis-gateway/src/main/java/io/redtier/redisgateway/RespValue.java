package io.redtier.redisgateway;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * A whole value of the Redis protocol. Immutable.
 *
 * @param type  the sign that it begins with
 * @param text  of a string or a line, a character for each byte; empty for an aggregate
 * @param items of an aggregate; null for all others, and for an aggregate that is null
 */
record RespValue(char type, String text, List<RespValue> items) {

    private static final String STRINGS = "$=!";
    private static final String AGGREGATES = "*~>%|";

    RespValue with(String other) {
        return new RespValue(type, other, items);
    }

    RespValue with(List<RespValue> others) {
        return new RespValue(type, text, List.copyOf(others));
    }

    /** Reads what {@link RespFramer} has found to be one value. */
    static RespValue read(byte[] bytes) {
        return new Reader(new String(bytes, StandardCharsets.ISO_8859_1)).next();
    }

    byte[] write() {
        StringBuilder out = new StringBuilder();
        write(out);
        return out.toString().getBytes(StandardCharsets.ISO_8859_1);
    }

    private void write(StringBuilder out) {
        out.append(type);
        if (items != null) {
            int size = type == '%' ? items.size() / 2 : type == '|' ? (items.size() - 1) / 2 : items.size();
            out.append(size).append("\r\n");
            items.forEach(item -> item.write(out));
        } else if (STRINGS.indexOf(type) >= 0 && text != null) {
            out.append(text.length()).append("\r\n").append(text).append("\r\n");
        } else {
            out.append(text == null ? "-1" : text).append("\r\n");
        }
    }

    /** Goes through the text of one value. */
    private static final class Reader {
        private final String all;
        private int at;

        Reader(String all) {
            this.all = all;
        }

        RespValue next() {
            char type = all.charAt(at);
            int end = all.indexOf("\r\n", at);
            String line = all.substring(at + 1, end);
            at = end + 2;
            boolean string = STRINGS.indexOf(type) >= 0;
            if (!string && AGGREGATES.indexOf(type) < 0) {
                return new RespValue(type, line, null);
            }
            int length = Integer.parseInt(line);
            if (length < 0) {
                return new RespValue(type, null, null);
            }
            if (string) {
                at += length + 2;
                return new RespValue(type, all.substring(at - length - 2, at - 2), null);
            }
            int count = type == '%' ? 2 * length : type == '|' ? 2 * length + 1 : length;
            List<RespValue> items = new ArrayList<>();
            for (int i = 0; i < count; i++) {
                items.add(next());
            }
            return new RespValue(type, "", List.copyOf(items));
        }
    }
}
