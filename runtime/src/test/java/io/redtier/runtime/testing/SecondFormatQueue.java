package io.redtier.runtime.testing;

import io.redtier.testredis.RedisServers;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import redis.clients.jedis.Jedis;

/** Writes a queue with the scripts of version 1.0.0. Three attempts. Not thread-safe. */
public final class SecondFormatQueue implements AutoCloseable {
    private static final String ADD = source("add");
    private static final String CLAIM = source("take", "claim");
    private static final String BEGIN = source("attempt", "begin");

    private final Jedis redis;
    private final String base;
    private final String visibilityMillis;

    /** @param base start of the queue's keys */
    public SecondFormatQueue(RedisServers.Server server, String base, long visibilityMillis) {
        this.redis = server.connect();
        this.base = base;
        this.visibilityMillis = Long.toString(visibilityMillis);
    }

    /** Adds a job whose payload is its ID in quotes. */
    public void add(String id) {
        redis.eval(
                ADD,
                keys("ready", "delayed", "meta", "forgotten", "job:" + id),
                List.of(base, UUID.randomUUID().toString(), '"' + id + '"', "0"));
    }

    /** Reserves jobs, begins them, and returns their IDs. */
    public List<String> claim(int most) {
        String token = UUID.randomUUID().toString();
        List<?> reply = (List<?>) redis.eval(
                CLAIM,
                keys("ready", "delayed", "leases", "meta"),
                List.of(token, Integer.toString(most), visibilityMillis, visibilityMillis, "", "1"));
        List<?> reserved = (List<?>) reply.get(1);
        List<String> jobs = new ArrayList<>();
        for (int i = 0; i < reserved.size(); i += 2) {
            String entry = (String) reserved.get(i);
            String id = (String) reserved.get(i + 1);
            List<?> begun = (List<?>) redis.eval(
                    BEGIN,
                    keys("ready", "leases", "meta", "job:" + id),
                    List.of(token, visibilityMillis, "3", "1048576", entry));
            if (begun.get(0) instanceof List<?>) {
                jobs.add(id);
            }
        }
        return jobs;
    }

    private List<String> keys(String... suffixes) {
        return List.of(suffixes).stream().map(suffix -> base + ":" + suffix).toList();
    }

    private static String source(String... names) {
        StringBuilder script = new StringBuilder(read("clock"));
        List.of(names).forEach(name -> script.append(read(name)));
        return script.toString();
    }

    private static String read(String name) {
        try (InputStream in = SecondFormatQueue.class.getResourceAsStream("/redtier/1.0.0/queue_" + name + ".lua")) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        redis.close();
    }
}
