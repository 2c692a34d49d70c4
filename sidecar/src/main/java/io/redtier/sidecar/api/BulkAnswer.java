package io.redtier.sidecar.api;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.io.JsonStringEncoder;
import io.redtier.runtime.Lookup;
import io.redtier.runtime.RawJson;
import io.redtier.sidecar.internals.Buffers;
import io.vertx.core.buffer.Buffer;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Writes the response to a read of many keys, without parsing the values. Pure functions. */
final class BulkAnswer {
    private static final byte[] START = "{\"values\":{".getBytes(UTF_8);
    private static final byte[] NULL = "null".getBytes(UTF_8);
    private static final byte[] QUOTE = {'"'};
    private static final byte[] NEXT_KEY = {',', '"'};
    private static final byte[] AFTER_KEY = {'"', ':'};
    private static final byte[] END = {'}'};
    private static final int MAX_COPIED = 1 << 20;

    private BulkAnswer() {}

    /** @param remaining the result of {@link #remaining} */
    static Buffer of(List<Map.Entry<String, Lookup<RawJson>>> found, byte[] remaining) {
        List<byte[]> parts = new ArrayList<>(4 * found.size() + 5);
        List<String> stale = new ArrayList<>();
        parts.add(START);
        for (Map.Entry<String, Lookup<RawJson>> entry : found) {
            RawJson value = entry.getValue().value();
            parts.add(parts.size() == 1 ? QUOTE : NEXT_KEY);
            parts.add(escaped(entry.getKey()));
            parts.add(AFTER_KEY);
            parts.add(value == null ? NULL : value.toBytes());
            if (entry.getValue().source() == Lookup.Source.STALE) {
                stale.add(entry.getKey());
            }
        }
        parts.addAll(List.of(END, member("stale", stale), remaining, END));
        boolean oneLargeValue = found.size() == 1 && length(parts) > MAX_COPIED;
        return oneLargeValue ? Buffers.wrap(parts.toArray(byte[][]::new)) : Buffers.wrap(joined(parts));
    }

    /** Returns the part of a response that lists the keys to ask for again. */
    static byte[] remaining(List<String> keys) {
        return member("remaining", keys);
    }

    private static byte[] member(String name, List<String> keys) {
        if (keys.isEmpty()) {
            return new byte[0];
        }
        List<byte[]> parts = new ArrayList<>(3 * keys.size() + 2);
        parts.add((",\"" + name + "\":[").getBytes(UTF_8));
        for (String key : keys) {
            parts.add(parts.size() == 1 ? QUOTE : NEXT_KEY);
            parts.add(escaped(key));
            parts.add(QUOTE);
        }
        parts.add(new byte[] {']'});
        return joined(parts);
    }

    private static byte[] escaped(String key) {
        return JsonStringEncoder.getInstance().quoteAsUTF8(key);
    }

    private static int length(List<byte[]> parts) {
        int length = 0;
        for (byte[] part : parts) {
            length += part.length;
        }
        return length;
    }

    private static byte[] joined(List<byte[]> parts) {
        ByteBuffer all = ByteBuffer.allocate(length(parts));
        parts.forEach(all::put);
        return all.array();
    }
}
