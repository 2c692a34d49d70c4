package io.redtier.runtime.redis.script;

import io.redtier.runtime.contract.UnsentMessages;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/** A Lua script of this library, with the SHA-1 for EVALSHA. Immutable. */
public final class Script {
    private final byte[] source;
    private final byte[] sha;
    private final boolean leavesMessages;

    private Script(byte[] source, byte[] sha) {
        this.source = source;
        this.sha = sha;
        this.leavesMessages = UnsentMessages.areLeftBy(new String(source, StandardCharsets.UTF_8));
    }

    /**
     * Reads {@code redtier/lua/<name>.lua}.
     *
     * @param names one, or several that are one script one after the other
     * @throws IllegalStateException if the library has no such script
     */
    public static Script load(String... names) {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        for (String name : names) {
            all.writeBytes(read("/redtier/lua/" + name + ".lua"));
        }
        return of(all.toByteArray());
    }

    /** Joins three scripts. The last calls the script {@code function} by its name, with the keys and the arguments. */
    public static Script loadWithFunction(String first, String function, String name) {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        all.writeBytes(load(first).source);
        all.writeBytes(("local function " + function + "(KEYS, ARGV)\n").getBytes(StandardCharsets.US_ASCII));
        all.writeBytes(load(function).source);
        all.writeBytes("end\n".getBytes(StandardCharsets.US_ASCII));
        all.writeBytes(load(name).source);
        return of(all.toByteArray());
    }

    private static Script of(byte[] source) {
        try {
            byte[] hash = MessageDigest.getInstance("SHA-1").digest(source);
            return new Script(source, HexFormat.of().formatHex(hash).getBytes(StandardCharsets.US_ASCII));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("this Java runtime does not provide SHA-1", e);
        }
    }

    private static byte[] read(String resource) {
        try (InputStream in = Script.class.getResourceAsStream(resource)) {
            if (in == null) {
                throw new IllegalStateException("the resource " + resource + " is missing from the library");
            }
            return in.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public byte[] source() {
        return source;
    }

    /** Returns whether its reply can be {@link UnsentMessages}. */
    public boolean leavesMessages() {
        return leavesMessages;
    }

    public byte[] sha() {
        return sha;
    }
}
