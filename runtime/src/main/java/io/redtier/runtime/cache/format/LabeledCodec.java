package io.redtier.runtime.cache.format;

import com.fasterxml.jackson.core.JsonFactory;
import io.redtier.runtime.cache.format.LabeledEntry.Form;
import io.redtier.runtime.cache.format.ValueCodec.Decoded;
import io.redtier.runtime.document.CacheEntry.Storage;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Stores labeled entries in format 2 of cached values (dev/stored-formats.md). JSON is stored as in format 1 and followed by its
 * label in whitespace, which JSON parsers skip. All other entries follow a stamp of version 2, which readers of format 1
 * reject. Stateless.
 */
public final class LabeledCodec implements EntryCodec<LabeledEntry> {
    /** Each of these stands for two bits of the label. */
    private static final byte[] DIGITS = {' ', '\t', '\n', '\r'};

    /** By character, -1 for all others. A switch would mispredict on the random digits of each hit. */
    private static final byte[] VALUES = digitValues();

    private static final int DIGITS_PER_BYTE = 4;
    private static final int HEADER = EntryMetadata.LENGTH + 2;
    private static final JsonFactory JSON = new JsonFactory();

    @Override
    public boolean isAbsence(@Nullable LabeledEntry entry) {
        return entry == null || entry.isAbsence();
    }

    @Override
    public Collection<String> tags(@Nullable LabeledEntry entry) {
        return entry == null ? List.of() : entry.tags();
    }

    @Override
    public @Nullable Duration ttl(@Nullable LabeledEntry entry) {
        return entry == null ? null : entry.ttl();
    }

    @Override
    public @Nullable List<byte[]> encode(@Nullable LabeledEntry entry, EntryMetadata metadata, Storage storage)
            throws IOException {
        if (entry == null) {
            return null;
        }
        boolean hash = storage.format() == Storage.Format.Hash;
        if (entry.form() == Form.JSON && !hash) {
            byte[] packed = Compression.pack(withLabel(entry.body(), entry.label()), storage.compressAbove());
            return List.of(metadata.equals(EntryMetadata.NONE) ? packed : metadata.before(packed));
        }
        List<byte[]> fields = entry.form() == Form.JSON ? fields(entry, metadata, storage) : List.of();
        if (!fields.isEmpty()) {
            return fields;
        }
        byte[] body = Compression.pack(entry.body(), storage.compressAbove());
        byte[] stored = metadata.beforeLabeled(ByteBuffer.allocate(2 + entry.label().length + body.length)
                .put((byte) entry.form().ordinal())
                .put((byte) entry.label().length)
                .put(entry.label())
                .put(body)
                .array());
        return hash ? List.of(HashFields.METADATA, stored) : List.of(stored);
    }

    /** Returns a Hash with a field for each property and the label after the last value; empty if the value fits none. */
    private static List<byte[]> fields(LabeledEntry entry, EntryMetadata metadata, Storage storage) throws IOException {
        List<byte[]> parts;
        try {
            parts = new ArrayList<>(HashFields.split(JSON, metadata, entry.body(), null));
        } catch (IOException noObjectOrTooWide) {
            return List.of();
        }
        int last = parts.size() - 1;
        if (last == 1) {
            return List.of();
        }
        parts.set(last, withLabel(parts.get(last), entry.label()));
        for (int i = 3; i <= last; i += 2) {
            parts.set(i, Compression.pack(parts.get(i), storage.compressAbove()));
        }
        return parts;
    }

    @Override
    public @Nullable Decoded<LabeledEntry> decode(List<byte[]> parts) throws IOException {
        if (parts.isEmpty()) {
            return null;
        }
        byte[] head = parts.size() == 1 ? parts.get(0) : HashFields.field(parts, HashFields.METADATA);
        if (head != null && EntryMetadata.isAtStartOfLabeled(head)) {
            return new Decoded<>(afterStamp(head), EntryMetadata.read(head));
        }
        if (head == null || parts.size() > 1) {
            return fromFields(parts);
        }
        boolean stamped = EntryMetadata.isAtStartOf(head);
        int start = stamped ? EntryMetadata.LENGTH : 0;
        boolean packed = Compression.isPacked(head, start);
        byte[] json = packed ? Compression.unpack(head, start, LabeledEntry.MAX_BODY) : head;
        int from = packed ? 0 : start;
        int end = Math.max(from, endOfJson(json));
        return new Decoded<>(
                new LabeledEntry(Form.JSON, label(json, end), Arrays.copyOfRange(json, from, end)),
                stamped ? EntryMetadata.read(head) : EntryMetadata.NONE);
    }

    private static LabeledEntry afterStamp(byte[] stored) throws IOException {
        int form = stored.length < HEADER ? -1 : stored[HEADER - 2];
        int bodyStart = form < 0 ? 0 : HEADER + Byte.toUnsignedInt(stored[HEADER - 1]);
        if (form < 0 || form >= Form.values().length || bodyStart > stored.length) {
            throw new IOException("the entry is truncated, or was written in the format of a later release");
        }
        return new LabeledEntry(
                Form.values()[form],
                Arrays.copyOfRange(stored, HEADER, bodyStart),
                Compression.unpack(stored, bodyStart, LabeledEntry.MAX_BODY));
    }

    private static Decoded<LabeledEntry> fromFields(List<byte[]> parts) throws IOException {
        List<byte[]> plain = new ArrayList<>(parts);
        byte[] label = {};
        int room = LabeledEntry.MAX_BODY;
        for (int i = 1; i < parts.size(); i += 2) {
            if (!Arrays.equals(parts.get(i - 1), HashFields.METADATA)) {
                byte[] value = Compression.unpack(parts.get(i), 0, room);
                room -= value.length;
                int end = endOfJson(value);
                label = end < value.length ? label(value, end) : label;
                plain.set(i, Arrays.copyOf(value, end));
            }
        }
        Decoded<byte[]> joined = HashFields.join(plain);
        return new Decoded<>(
                joined.value() == null
                        ? LabeledEntry.absence(Form.JSON, label)
                        : new LabeledEntry(Form.JSON, label, joined.value()),
                joined.metadata());
    }

    static byte[] withLabel(byte[] json, byte[] label) {
        byte[] both = Arrays.copyOf(json, json.length + label.length * DIGITS_PER_BYTE);
        for (int i = 0; i < label.length * DIGITS_PER_BYTE; i++) {
            both[json.length + i] = DIGITS[(label[i / DIGITS_PER_BYTE] >> 2 * (i % DIGITS_PER_BYTE)) & 3];
        }
        return both;
    }

    static int endOfJson(byte[] stored) {
        int end = stored.length;
        while (end > 0 && digit(stored[end - 1]) >= 0) {
            end--;
        }
        return end;
    }

    /** A line break that another client's JSON encoder appends is too short to be a byte of a label. */
    static byte[] label(byte[] stored, int start) {
        byte[] label = new byte[(stored.length - start) / DIGITS_PER_BYTE];
        for (int i = 0, at = start; i < label.length; i++, at += DIGITS_PER_BYTE) {
            label[i] = (byte) (digit(stored[at])
                    | digit(stored[at + 1]) << 2
                    | digit(stored[at + 2]) << 4
                    | digit(stored[at + 3]) << 6);
        }
        return label;
    }

    private static int digit(byte character) {
        return VALUES[Byte.toUnsignedInt(character)];
    }

    private static byte[] digitValues() {
        byte[] values = new byte[1 << Byte.SIZE];
        Arrays.fill(values, (byte) -1);
        for (byte digit = 0; digit < DIGITS.length; digit++) {
            values[DIGITS[digit]] = digit;
        }
        return values;
    }
}
