package io.redtier.runtime.redis.script;

import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** Converts arguments and replies of scripts. Pure functions. */
public final class ScriptValues {
    private ScriptValues() {}

    /** An argument. */
    public static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    /** An argument. */
    public static byte[] bytes(long number) {
        return bytes(Long.toString(number));
    }

    /** The text of a reply; null if there is none. */
    public static @Nullable String text(@Nullable Object reply) {
        return reply == null ? null : new String((byte[]) reply, StandardCharsets.UTF_8);
    }

    /** Whether a reply is the number 1. */
    public static boolean isOne(@Nullable Object reply) {
        return Long.valueOf(1).equals(reply);
    }
}
