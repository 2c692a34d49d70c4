package io.redtier.runtime.testing;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import redis.clients.jedis.Jedis;

/** Writes a write-behind partition with the scripts of version 0.1.0. Not thread-safe. */
public final class FirstFormatPartition {
    /** The error of every failed write. */
    public static final String ERROR = "rejected under 0.1.0";

    private static final String FLUSHER = "old";

    private final Jedis redis;
    private final OldScripts scripts;
    private final String base;

    /** @param base start of the partition's keys */
    public FirstFormatPartition(Jedis redis, String base) {
        this.redis = redis;
        this.scripts = new OldScripts(redis);
        this.base = base;
    }

    /** A pending change; its value is JSON. */
    public record Change(String id, String key, String value) {}

    /** Records a change, which stays in {@code :unsettled} as if its writer had stopped before removing the cached value. */
    public String append(String key, int value) {
        return (String) scripts.eval("behind_append", keys("changes", "pending", "unsettled"), key, value, 1000);
    }

    /** Acquires the partition, and returns its oldest changes. */
    public List<Change> take(int most) {
        List<?> reply = (List<?>)
                scripts.eval("behind_take", keys("owner", "fence", "changes", "unsettled"), FLUSHER, 60_000, most, 0);
        return reply.stream()
                .skip(1)
                .map(item -> (List<?>) item)
                .map(change -> new Change((String) change.get(0), (String) change.get(1), (String) change.get(2)))
                .toList();
    }

    /** Removes the written changes of a key. */
    public void done(String key, List<String> ids) {
        List<Object> arguments = new ArrayList<>(List.of(FLUSHER));
        ids.forEach(id -> arguments.addAll(List.of(id, key)));
        scripts.eval("behind_done", keys("owner", "changes", "pending", "failures", "unsettled"), arguments.toArray());
    }

    /** Counts a failure of the changes of a key, and returns whether they became dead letters. */
    public boolean fail(String key, List<String> ids, int mostFailures) {
        List<Object> arguments = new ArrayList<>(List.of(FLUSHER, key, ERROR, mostFailures, 1000));
        arguments.addAll(ids);
        return scripts.eval(
                        "behind_fail",
                        keys("owner", "changes", "pending", "failures", "unsettled", "dead"),
                        arguments.toArray())
                .equals(1L);
    }

    /** Makes the newest dead letter a pending change again. */
    public void requeueNewest() {
        String id = redis.xrevrange(base + ":dead", "+", "-", 1).get(0).getID().toString();
        scripts.eval("behind_dead", keys("dead", "changes", "pending"), id, 1);
    }

    /** Lets the flusher's lease expire. */
    public void stop() {
        redis.del(base + ":owner");
    }

    private List<String> keys(String... suffixes) {
        return Arrays.stream(suffixes).map(suffix -> base + ":" + suffix).toList();
    }
}
