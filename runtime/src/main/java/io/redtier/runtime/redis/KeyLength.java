package io.redtier.runtime.redis;

/** Checks the length of the keys of caches and locks. */
public final class KeyLength {
    public static final int MAX = 1024;

    private KeyLength() {}

    /** @param kind {@code cache} or {@code lock} */
    public static void check(String kind, String name, String key) {
        if (key == null || key.isEmpty() || key.length() > MAX) {
            throw new IllegalArgumentException("key of " + kind + " \"" + name + "\" must have 1 to " + MAX
                    + " characters, not " + (key == null ? "null" : key.length()));
        }
    }
}
