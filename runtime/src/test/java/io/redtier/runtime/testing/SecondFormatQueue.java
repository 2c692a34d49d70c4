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

/** A stand-in for a process of version 1.0.0, with that version's scripts. Three attempts. Not thread-safe. */
public final class SecondFormatQueue implements AutoCloseable {
    private static final String ADD = source("add");
    private static final String CLAIM = source("take", "claim");
    private static final String BEGIN = source("attempt", "begin");
    private static final String COMPLETE = source("end", "complete");

    private final Jedis redis;
    private final String base;
    private final String visibilityMillis;

    /** @param base start of the queue's keys */
    public SecondFormatQueue(RedisServers.Server server, String base, long visibilityMillis) {
        this.redis = server.connect();
        this.base = base;
        this.visibilityMillis = Long.toString(visibilityMillis);
    }

    /** A job whose attempt has begun. */
    public record Claimed(String entry, String token, String id, long attempt) {}

    /** Adds a job whose payload is its ID in quotes. */
    public void add(String id) {
        redis.eval(
                ADD,
                keys("ready", "delayed", "meta", "forgotten", "job:" + id),
                List.of(base, UUID.randomUUID().toString(), '"' + id + '"', "0"));
    }

    /** Reserves jobs, and begins them. */
    public List<Claimed> claim(int most) {
        String token = UUID.randomUUID().toString();
        List<?> reply = (List<?>) redis.eval(
                CLAIM,
                keys("ready", "delayed", "leases", "meta"),
                List.of(token, Integer.toString(most), visibilityMillis, visibilityMillis, "", "1"));
        List<?> reserved = (List<?>) reply.get(1);
        List<Claimed> jobs = new ArrayList<>();
        for (int i = 0; i < reserved.size(); i += 2) {
            String entry = (String) reserved.get(i);
            String id = (String) reserved.get(i + 1);
            List<?> begun = (List<?>) redis.eval(
                    BEGIN,
                    keys("ready", "leases", "meta", "job:" + id),
                    List.of(token, visibilityMillis, "3", "1048576", entry));
            if (begun.get(0) instanceof List<?> attempt) {
                jobs.add(new Claimed(entry, token, id, (Long) attempt.get(0)));
            }
        }
        return jobs;
    }

    /** Returns whether the job was still the caller's. */
    public boolean complete(Claimed job) {
        return redis.eval(
                        COMPLETE,
                        keys("ready", "leases", "meta", "job:" + job.id()),
                        List.of(job.entry(), job.token(), "3600000", "120000", base + ":events", "{}"))
                .equals(1L);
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
