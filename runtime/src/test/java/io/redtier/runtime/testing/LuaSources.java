package io.redtier.runtime.testing;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;

/** Reads the library's scripts, for tests that run them directly. */
public final class LuaSources {
    private LuaSources() {}

    /** Returns the sources of these scripts, one after another. */
    public static String of(String... names) {
        StringBuilder source = new StringBuilder();
        for (String name : names) {
            try (InputStream in = LuaSources.class.getResourceAsStream("/redtier/lua/" + name + ".lua")) {
                source.append(new String(in.readAllBytes(), StandardCharsets.UTF_8));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return source.toString();
    }
}
