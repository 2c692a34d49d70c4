package io.redtier.backup;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The beginning of an RDB file, which says who can load it. Not thread-safe. */
final class RdbHeader {
    private static final int SIZE = 64;
    private static final Pattern FORMAT = Pattern.compile("^(REDIS|VALKEY)(\\d{3,4})");
    private static final Pattern WRITER = Pattern.compile("(redis|valkey)-ver.([0-9.]+)", Pattern.DOTALL);

    /** The first versions with each format. */
    private static final Map<String, String> READERS = Map.of(
            "REDIS0010", "Redis 7.0",
            "REDIS0011", "Redis 7.2 or Valkey 7.2",
            "REDIS0012", "Redis 7.4",
            "VALKEY080", "Valkey 9.0");

    private final ByteArrayOutputStream head = new ByteArrayOutputStream();

    void add(byte[] bytes, int offset, int length) {
        if (head.size() < SIZE) {
            head.write(bytes, offset, Math.min(length, SIZE - head.size()));
        }
    }

    /** Returns the version of the format, or 0 if the file has no header. */
    int version() {
        Matcher format = FORMAT.matcher(head.toString(StandardCharsets.ISO_8859_1));
        return format.find() ? Integer.parseInt(format.group(2)) : 0;
    }

    /** {@return the oldest server that can load the file: where its format is not known, the one that wrote it} */
    String readableBy() {
        String text = head.toString(StandardCharsets.ISO_8859_1);
        Matcher format = FORMAT.matcher(text);
        if (!format.find()) {
            return "the version that wrote it";
        }
        Matcher writer = WRITER.matcher(text);
        return READERS.getOrDefault(
                format.group(),
                writer.find()
                        ? (writer.group(1).equals("redis") ? "Redis " : "Valkey ") + writer.group(2)
                        : "the version that wrote it");
    }
}
