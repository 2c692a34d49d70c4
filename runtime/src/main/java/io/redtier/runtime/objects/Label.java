package io.redtier.runtime.objects;

import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * Says whose entry this is.
 *
 * @param key       fingerprint of the key's identity
 * @param shape     fingerprint of the type's structure; of the declared type for an object graph or an absence
 * @param name      fingerprint of a JSON type's full name, else 0
 * @param signature of an object graph; empty if it is unsigned
 */
record Label(long key, long shape, int name, byte[] signature) {
    private static final int LENGTH = 2 * Long.BYTES + Integer.BYTES;

    Label(long key, long shape, int name) {
        this(key, shape, name, new byte[0]);
    }

    /** Returns null if the bytes are too few. */
    static Label read(byte[] bytes) {
        if (bytes.length < LENGTH) {
            return null;
        }
        ByteBuffer buffer = ByteBuffer.wrap(bytes);
        return new Label(
                buffer.getLong(), buffer.getLong(), buffer.getInt(), Arrays.copyOfRange(bytes, LENGTH, bytes.length));
    }

    Label withSignature(byte[] other) {
        return new Label(key, shape, name, other);
    }

    /** Returns the bytes that the signature covers. */
    byte[] unsigned() {
        return Arrays.copyOf(bytes(), LENGTH);
    }

    byte[] bytes() {
        return ByteBuffer.allocate(LENGTH + signature.length)
                .putLong(key)
                .putLong(shape)
                .putInt(name)
                .put(signature)
                .array();
    }
}
