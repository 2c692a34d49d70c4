package io.redtier.benchmarks.features;

import static io.redtier.benchmarks.features.Rows.require;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Pipeline;
import redis.clients.jedis.Response;
import redis.clients.jedis.params.SetParams;
import redis.clients.jedis.params.XAddParams;

/** What a user would write with Jedis and Jackson, on one connection. */
final class PlainJedis {
    static final ObjectMapper JSON = new ObjectMapper().registerModule(new JavaTimeModule());
    static final int TTL_SECONDS = 3600;
    private static final SetParams TTL = SetParams.setParams().ex(TTL_SECONDS);

    final Jedis jedis = new Jedis(HostAndPort.from(System.getProperty("redtier.redis.address")));
    private final String release = jedis.scriptLoad(
            "if redis.call('GET', KEYS[1]) == ARGV[1] then return redis.call('DEL', KEYS[1]) end return 0");
    private final String count = jedis.scriptLoad(
            "local n = redis.call('INCR', KEYS[1]) if n == 1 then redis.call('EXPIRE', KEYS[1], 3600) end return n");

    <T> @Nullable T get(String key, Class<T> type) throws IOException {
        byte[] json = jedis.get(key.getBytes(UTF_8));
        return json == null ? null : JSON.readValue(json, type);
    }

    void put(String key, Object value) throws IOException {
        jedis.set(key.getBytes(UTF_8), JSON.writeValueAsBytes(value), TTL);
    }

    <T> Map<String, T> getAll(Collection<String> keys, Class<T> type) throws IOException {
        var replies = jedis.mget(keys.stream().map(key -> key.getBytes(UTF_8)).toArray(byte[][]::new))
                .iterator();
        Map<String, T> found = new HashMap<>();
        for (String key : keys) {
            byte[] json = replies.next();
            if (json != null) {
                found.put(key, JSON.readValue(json, type));
            }
        }
        return found;
    }

    /** Adds each key to the set of each tag. */
    void putAll(Map<String, ?> values, List<String> tags) throws IOException {
        try (Pipeline pipeline = jedis.pipelined()) {
            for (var entry : values.entrySet()) {
                pipeline.set(entry.getKey().getBytes(UTF_8), JSON.writeValueAsBytes(entry.getValue()), TTL);
                tags.forEach(tag -> pipeline.sadd(tag, entry.getKey()));
            }
        }
    }

    /** Also appends each change to a stream. */
    void writeBehind(Map<String, ?> values) throws IOException {
        try (Pipeline pipeline = jedis.pipelined()) {
            for (var entry : values.entrySet()) {
                byte[] key = entry.getKey().getBytes(UTF_8);
                byte[] json = JSON.writeValueAsBytes(entry.getValue());
                pipeline.set(key, json, TTL);
                pipeline.xadd("changes".getBytes(UTF_8), XAddParams.xAddParams(), Map.of(key, json));
            }
        }
    }

    /** Returns the IDs of the stream entries. */
    List<byte[]> addAll(byte[] stream, List<?> jobs) throws IOException {
        List<Response<byte[]>> ids = new ArrayList<>();
        try (Pipeline pipeline = jedis.pipelined()) {
            for (Object job : jobs) {
                ids.add(pipeline.xadd(stream, XAddParams.xAddParams(), Map.of(stream, JSON.writeValueAsBytes(job))));
            }
        }
        return ids.stream().map(Response::get).toList();
    }

    /** Acquires a lock, and returns its release. */
    Runnable lock(String key) {
        String owner = UUID.randomUUID().toString();
        require(jedis.set(key, owner, SetParams.setParams().nx().ex(10)) != null);
        return () -> require(jedis.evalsha(release, 1, key, owner).equals(1L));
    }

    /** Counts a call in a fixed window. */
    void checkLimit(String subject) {
        require((Long) jedis.evalsha(count, 1, subject) <= 1_000_000);
    }
}
