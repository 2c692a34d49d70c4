package io.redtier.operator.policy.redis;

import io.redtier.runtime.contract.KeySchema;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** A call of a script whose keys are in one hash slot. */
public record LuaCall(String source, List<String> keys, List<String> arguments) {

    /** Returns the source of the library's scripts, one after another. */
    public static String library(String... names) {
        StringBuilder source = new StringBuilder();
        for (String name : names) {
            try (InputStream in = KeySchema.class.getResourceAsStream("/redtier/lua/" + name + ".lua")) {
                source.append(new String(in.readAllBytes(), StandardCharsets.UTF_8));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return source.toString();
    }
}
