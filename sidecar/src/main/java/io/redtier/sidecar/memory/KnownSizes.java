package io.redtier.sidecar.memory;

import java.util.concurrent.atomic.AtomicLongArray;

/**
 * Remembers the sizes of values, so that a read can reserve memory and fetch the value in one round trip. Keys may
 * displace each other; a wrong size only costs round trips. Thread-safe.
 */
public final class KnownSizes {
    /** Larger values are read one by one, because they would delay the other reads of a batch. */
    public static final int MAX_BATCHED_BYTES = 128 << 10;

    private static final int METADATA_BYTES = 2048;
    private static final int SLOT_BITS = 14;

    /** The hash of a key in the upper half, and its read limit in the lower half. */
    private final AtomicLongArray slots = new AtomicLongArray(1 << SLOT_BITS);

    private final int small;
    private final int largest;

    /**
     * @param small   the stored size below which a read needs no reservation
     * @param largest the size above which a value is not remembered
     */
    public KnownSizes(int small, int largest) {
        this.small = small;
        this.largest = largest;
    }

    /** Notes the size of a key's value. */
    public void record(String key, int bytes) {
        if (bytes + METADATA_BYTES >= small && bytes <= largest) {
            slots.set(slot(key), ((long) key.hashCode() << Integer.SIZE) | readLimitFor(bytes));
        } else if (readLimit(key) > 0) {
            slots.set(slot(key), 0);
        }
    }

    /** Returns how many bytes to read of a value that had this size, with room for growth. */
    public static int readLimitFor(int bytes) {
        return bytes + bytes / 8 + METADATA_BYTES;
    }

    /** Returns how many bytes to read; 0 unless the size of the value is remembered. */
    public int readLimit(String key) {
        long entry = slots.get(slot(key));
        return (int) (entry >> Integer.SIZE) == key.hashCode() ? (int) entry : 0;
    }

    private static int slot(String key) {
        return (key.hashCode() * 0x9E3779B9) >>> (Integer.SIZE - SLOT_BITS);
    }
}
