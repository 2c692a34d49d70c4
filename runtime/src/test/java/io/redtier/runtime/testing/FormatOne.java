package io.redtier.runtime.testing;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import redis.clients.jedis.Jedis;

/** Writes locks and the counters of limits with the scripts of version 0.1.0. */
public final class FormatOne {
    private final Jedis redis;

    public FormatOne(Jedis redis) {
        this.redis = redis;
    }

    /** Returns the fencing token, or 0 if the lock is held. */
    public long takeLock(String lock, String owner, long leaseMillis) {
        List<?> reply = (List<?>) redis.eval(
                source("lock_acquire"),
                List.of(lock, lock + ":fence"),
                List.of(owner, Long.toString(leaseMillis), "1", "2592000000"));
        return (Long) reply.get(0) == 1 ? (Long) reply.get(1) : 0;
    }

    /** Counts one call, and returns the reply. */
    public byte[] askLimit(byte[] key, List<byte[]> arguments) {
        return (byte[]) redis.eval(source("limits").getBytes(StandardCharsets.UTF_8), List.of(key), arguments);
    }

    /** Returns an unchanged script of version 0.1.0. */
    static String source(String name) {
        try (InputStream in = FormatOne.class.getResourceAsStream("/redtier/format1/" + name + ".lua")) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
