package io.redtier.runtime.testing;

import io.redtier.testredis.RedisServers;
import java.util.ArrayList;
import java.util.List;
import redis.clients.jedis.Jedis;

/** Writes a queue with the scripts of version 0.1.0. Visibility timeout 10 minutes, three attempts. Not thread-safe. */
public final class FirstFormatQueue implements AutoCloseable {
    /** The error of every failed attempt. */
    public static final String ERROR = "failed under 0.1.0";

    private static final String VISIBILITY_MILLIS = "600000";
    private static final String MOST_ATTEMPTS = "3";

    private final Jedis redis;
    private final String base;

    /** @param base start of the queue's keys */
    public FirstFormatQueue(RedisServers.Server server, String base) {
        this.redis = server.connect();
        this.base = base;
    }

    /** A job that was handed out. */
    public record Claimed(String entry, String id, long attempt, boolean exhausted) {}

    /** Adds a job whose payload is its id in quotes; false if there is one already. */
    public boolean add(String id, long delayMillis) {
        List<?> added = (List<?>) redis.eval(
                FormatOne.source("queue_add"),
                List.of(base + ":ready", base + ":delayed", job(id)),
                List.of(base, id, '"' + id + '"', Long.toString(delayMillis)));
        return added.get(0).equals(1L);
    }

    public List<Claimed> claim(int most) {
        List<?> reply = (List<?>) redis.eval(
                FormatOne.source("queue_claim"),
                List.of(base + ":ready", base + ":delayed"),
                List.of(VISIBILITY_MILLIS, Integer.toString(most), MOST_ATTEMPTS, job("")));
        List<Claimed> jobs = new ArrayList<>();
        for (Object item : reply.subList(1, reply.size())) {
            List<?> job = (List<?>) item;
            jobs.add(new Claimed(
                    (String) job.get(0),
                    (String) job.get(1),
                    (Long) job.get(2),
                    job.get(4).equals(0L)));
        }
        return jobs;
    }

    /** Whether it still was the caller's. */
    public boolean complete(Claimed job) {
        return redis.eval(
                        FormatOne.source("queue_complete"),
                        List.of(base + ":ready", job(job.id())),
                        List.of(job.entry(), Long.toString(job.attempt()), "3600000", base + ":events", "{}"))
                .equals(1L);
    }

    /** As {@link #complete}; the job is due again after {@code delayMillis}, or is a dead letter if that is -1. */
    public boolean fail(Claimed job, long delayMillis) {
        return redis.eval(
                        FormatOne.source("queue_fail"),
                        List.of(base + ":ready", base + ":delayed", base + ":dead", job(job.id())),
                        List.of(
                                job.entry(),
                                Long.toString(job.attempt()),
                                job.id(),
                                ERROR,
                                Long.toString(delayMillis),
                                base + ":events",
                                "{}",
                                base,
                                "10000",
                                job("")))
                .equals(1L);
    }

    private String job(String id) {
        return base + ":job:" + id;
    }

    @Override
    public void close() {
        redis.close();
    }
}
