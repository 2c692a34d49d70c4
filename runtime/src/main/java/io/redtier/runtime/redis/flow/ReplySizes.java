package io.redtier.runtime.redis.flow;

import java.util.concurrent.atomic.AtomicLongArray;

/**
 * Predicts the size of a reply from the last reply for the same key, or else from the key's group, such as its cache. Keys and groups
 * are hashes. The table takes 32 KiB, from the first reply that is not small. Lost updates do no harm. Thread-safe.
 */
public final class ReplySizes {
    /** Smaller replies count as empty. */
    public static final int SMALL_BYTES = 2048;

    private static final int INDEX_BITS = 12;
    /** Groups have their own places, so that keys do not evict them. */
    private static final int GROUPS = 256;

    /** Each element holds a hash and a size. */
    private volatile AtomicLongArray table;

    public boolean isEmpty() {
        return table == null;
    }

    public int expected(int group, int key) {
        if (isEmpty()) {
            return 0;
        }
        int known = get(keyIndex(key), key);
        int bytes = known >= 0 ? known : get(groupIndex(group), group);
        return bytes < SMALL_BYTES ? 0 : bytes;
    }

    public void record(int group, int key, int bytes) {
        if (isEmpty()) {
            table = new AtomicLongArray(1 << INDEX_BITS);
        }
        int known = get(keyIndex(key), key);
        if (known == bytes) {
            return;
        }
        // Repeated reads of one large value say nothing about the other keys.
        int mean = get(groupIndex(group), group);
        set(groupIndex(group), group, mean < 0 ? bytes : mean + (bytes - mean) / 4);
        set(keyIndex(key), key, bytes);
    }

    private int get(int index, int hash) {
        long entry = table.get(index);
        return (int) (entry >> Integer.SIZE) == hash ? (int) entry : -1;
    }

    private void set(int index, int hash, int bytes) {
        table.set(index, ((long) hash << Integer.SIZE) | bytes);
    }

    private static int groupIndex(int hash) {
        return spread(hash) % GROUPS;
    }

    private static int keyIndex(int hash) {
        return GROUPS + spread(hash) % ((1 << INDEX_BITS) - GROUPS);
    }

    private static int spread(int hash) {
        return (hash * 0x9E3779B9) >>> INDEX_BITS;
    }
}
