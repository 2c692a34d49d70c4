package io.redtier.runtime.cache.format;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A cache entry of a Spring or Quarkus application, still encoded.
 *
 * @param form  how the body is encoded, and who may read it
 * @param label says which key and type the entry belongs to; empty if the plain library or version 0.2.0 wrote it
 * @param body  the value
 * @param tags  to store with the entry; empty in an entry that was read from Redis
 * @param ttl   the longest time to store the entry; null if only the policy limits it
 */
public record LabeledEntry(
        Form form,
        byte[] label,
        byte[] body,
        Collection<String> tags,
        @Nullable Duration ttl) {
    /** The most bytes of a body after decompression. */
    public static final int MAX_BODY = 64 << 20;

    private static final byte[] NULL = "null".getBytes(StandardCharsets.US_ASCII);

    /** An entry without tags. */
    public LabeledEntry(Form form, byte[] label, byte[] body) {
        this(form, label, body, List.of(), null);
    }

    /** Returns the same entry with these tags. */
    public LabeledEntry withTags(Collection<String> given) {
        return new LabeledEntry(form, label, body, given, ttl);
    }

    /** Returns the same entry with this TTL, which may be null. */
    public LabeledEntry withTtl(@Nullable Duration given) {
        return new LabeledEntry(form, label, body, tags, given);
    }

    /** The ordinal is stored. */
    public enum Form {
        /** JSON that every client can read. */
        JSON,
        /** JSON that is hidden from clients which ignore labels, because they would serve it for another key. */
        HIDDEN_JSON,
        /** A serialized object graph. */
        OBJECTS
    }

    /** Returns an entry that says that there is no such thing. */
    public static LabeledEntry absence(Form form, byte[] label) {
        return new LabeledEntry(form, label, NULL);
    }

    /** Returns whether the entry says that there is no such thing. */
    public boolean isAbsence() {
        return form != Form.OBJECTS && Arrays.equals(body, NULL);
    }
}
