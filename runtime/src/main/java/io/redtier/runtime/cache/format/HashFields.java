package io.redtier.runtime.cache.format;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.io.JsonStringEncoder;
import io.redtier.runtime.cache.format.ValueCodec.Decoded;
import io.redtier.runtime.json.JsonCopy;
import io.redtier.runtime.redis.script.ScriptValues;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Converts a JSON object to the fields of a Redis Hash and back. Each field holds JSON, and one more the {@link
 * EntryMetadata}. A cached absence is a Hash with that field alone, marked after the metadata. Pure functions.
 */
public final class HashFields {
    /** The field of the metadata; every Hash has it. Known to cache_lease.lua, too. */
    public static final byte[] METADATA = ScriptValues.bytes("@redtier");

    private static final int MOST = 1_000;
    /** Bytes of JSON around a name and its value. */
    private static final int PUNCTUATION = 4;

    private static final byte[] ABSENT = {'-'};
    private static final byte[] PRESENT = {};

    private HashFields() {}

    /**
     * Returns the names and values of the fields, starting with the metadata. Numbers keep their text.
     *
     * @param object JSON of an object; null for a cached absence
     */
    static List<byte[]> split(
            JsonFactory json, EntryMetadata metadata, byte @Nullable [] object, @Nullable Long compressAbove)
            throws IOException {
        List<byte[]> parts = new ArrayList<>(List.of(METADATA, metadata.before(object == null ? ABSENT : PRESENT)));
        if (object == null) {
            return parts;
        }
        try (JsonParser parser = json.createParser(object)) {
            if (parser.nextToken() != JsonToken.START_OBJECT) {
                throw new IOException(
                        "the value has no fields, which storage.format Hash requires; use storage.format Json");
            }
            while (parser.nextToken() == JsonToken.FIELD_NAME) {
                byte[] field = ScriptValues.bytes(parser.currentName());
                if (Arrays.equals(field, METADATA)) {
                    throw new IOException("the value has a field @redtier, which storage.format Hash"
                            + " reserves; rename the field, or use storage.format Json");
                }
                parser.nextToken();
                parts.add(field);
                parts.add(Compression.pack(JsonCopy.toBytes(parser, json), compressAbove));
            }
        }
        if (parts.size() > 2 * MOST) {
            throw new IOException("the value has " + (parts.size() / 2 - 1)
                    + " fields, but storage.format Hash allows at most " + (MOST - 1) + "; use storage.format Json");
        }
        return parts;
    }

    /** Joins the fields to the JSON of the object; its value is null for a cached absence. */
    static Decoded<byte[]> join(List<byte[]> parts) throws IOException {
        return join(parts, Unpacker.UNLIMITED);
    }

    /** As {@link #join(List)}, within the limit of an unpacker. */
    static Decoded<byte[]> join(List<byte[]> parts, Unpacker unpacker) throws IOException {
        byte[] header = field(parts, METADATA);
        if (header == null || !EntryMetadata.isAtStartOf(header)) {
            throw new IOException("the stored Hash has no field @redtier");
        }
        if (isAbsent(header)) {
            return new Decoded<>(null, EntryMetadata.read(header));
        }
        // All parts first, because a buffer that grows would need up to three times the size of the object.
        byte[][] plain = new byte[parts.size()][];
        int size = 1;
        for (int i = 0; i < plain.length; i += 2) {
            if (!Arrays.equals(parts.get(i), METADATA)) {
                plain[i] = escaped(parts.get(i));
                plain[i + 1] = unpacker.unpack(parts.get(i + 1), 0);
                size += plain[i].length + LabeledCodec.endOfJson(plain[i + 1]) + PUNCTUATION;
            }
        }
        ByteBuffer object = ByteBuffer.allocate(Math.max(2, size)).put((byte) '{');
        for (int i = 0; i < plain.length; i += 2) {
            if (plain[i] != null) {
                if (object.position() > 1) {
                    object.put((byte) ',');
                }
                object.put((byte) '"').put(plain[i]).put((byte) '"').put((byte) ':');
                // Without the label, the object is the JSON that was written, which is cheaper to verify.
                object.put(plain[i + 1], 0, LabeledCodec.endOfJson(plain[i + 1]));
            }
        }
        return new Decoded<>(object.put((byte) '}').array(), EntryMetadata.read(header));
    }

    /** Returns the name of a field as the content of a JSON string. */
    private static byte[] escaped(byte[] name) {
        for (byte character : name) {
            // Bytes outside ASCII are negative.
            if (character < ' ' || character == '"' || character == '\\') {
                return JsonStringEncoder.getInstance().quoteAsUTF8(new String(name, StandardCharsets.UTF_8));
            }
        }
        return name;
    }

    public static boolean isAbsent(byte[] header) {
        return header.length > EntryMetadata.LENGTH;
    }

    /** The value of a field, or null. */
    public static byte @Nullable [] field(List<byte[]> parts, byte[] name) {
        for (int i = 0; i + 1 < parts.size(); i += 2) {
            if (Arrays.equals(parts.get(i), name)) {
                return parts.get(i + 1);
            }
        }
        return null;
    }
}
