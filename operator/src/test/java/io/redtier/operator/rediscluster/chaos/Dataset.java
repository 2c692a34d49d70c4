package io.redtier.operator.rediscluster.chaos;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Pipeline;
import redis.clients.jedis.Response;
import redis.clients.jedis.params.XPendingParams;

/**
 * The keys and functions of some primaries, read with ordinary commands. It shares no code with the operator's comparison,
 * and does not depend on the server's version or encodings. Not thread-safe.
 */
final class Dataset {

    private static final Pattern DATABASE = Pattern.compile("(?m)^db(\\d+):");

    /** A description of the value and the expiration times, by database and key. */
    private final Map<String, String> entries = new TreeMap<>();

    /** @param fieldExpiry whether hash fields can have expiration times */
    Dataset add(Jedis jedis, boolean fieldExpiry) {
        for (MatchResult found :
                DATABASE.matcher(jedis.info("keyspace")).results().toList()) {
            jedis.select(Integer.parseInt(found.group(1)));
            Map<String, Response<String>> types = new TreeMap<>();
            List<String> keys = List.copyOf(jedis.keys("*"));
            try (Pipeline pipeline = jedis.pipelined()) {
                keys.forEach(key -> types.put(key, pipeline.type(key)));
            }
            Map<String, Supplier<String>> values = new TreeMap<>();
            try (Pipeline pipeline = jedis.pipelined()) {
                types.forEach((key, type) -> values.put(key, read(pipeline, key, type.get())));
            }
            values.forEach((key, value) -> {
                String type = types.get(key).get();
                if (!type.equals("none")) { // The key has just expired.
                    entries.put(found.group() + key, type + " " + value.get() + details(jedis, key, type, fieldExpiry));
                }
            });
        }
        jedis.functionListWithCode()
                .forEach(library -> entries.put("library " + library.getLibraryName(), library.getLibraryCode()));
        return this;
    }

    private static Supplier<String> read(Pipeline pipeline, String key, String type) {
        Response<Long> expiry = pipeline.pexpireTime(key);
        Supplier<Object> value =
                switch (type) {
                    case "string" -> map(pipeline.get(key.getBytes(ISO_8859_1)), Dataset::text);
                    case "list" -> pipeline.lrange(key, 0, -1)::get;
                    case "set" ->
                        map(
                                pipeline.smembers(key),
                                members -> members.stream().sorted().toList());
                    case "hash" -> map(pipeline.hgetAll(key), TreeMap::new);
                    case "zset" -> pipeline.zrangeWithScores(key, 0, -1)::get;
                    case "stream" -> pipeline.xrange(key, "-", "+")::get;
                    case "none" -> () -> "";
                    default -> throw new AssertionError("the test cannot read the type " + type);
                };
        return () -> {
            String text = value.get().toString();
            return "length " + text.length() + ", hash " + text.hashCode() + ", expires " + expiry.get();
        };
    }

    private static <T> Supplier<Object> map(Response<T> reply, Function<T, Object> function) {
        return () -> function.apply(reply.get());
    }

    private static String text(byte[] bytes) {
        return bytes == null ? "" : new String(bytes, ISO_8859_1);
    }

    private static String details(Jedis jedis, String key, String type, boolean fieldExpiry) {
        if (type.equals("stream")) {
            return jedis.xinfoGroups(key).stream()
                    .map(group -> List.of(
                            group.getName(),
                            group.getLastDeliveredId(),
                            jedis.xpending(key, group.getName(), XPendingParams.xPendingParams("-", "+", 100)).stream()
                                    .map(pending -> pending.getID() + " " + pending.getConsumerName())
                                    .toList()))
                    .map(Object::toString)
                    .collect(Collectors.joining(
                            " ", ", last ID " + jedis.xinfoStream(key).getLastGeneratedId(), ""));
        }
        if (type.equals("hash") && fieldExpiry && jedis.hlen(key) < 100) {
            return ", fields expire "
                    + jedis.hpexpireTime(key, jedis.hkeys(key).stream().sorted().toArray(String[]::new));
        }
        return "";
    }

    int size() {
        return entries.size();
    }

    /** Returns the first differences from the expected data, and their number. Empty if there are none. */
    List<String> differencesFrom(Dataset expected) {
        List<String> all = Stream.concat(expected.entries.keySet().stream(), entries.keySet().stream())
                .distinct()
                .filter(key -> !Objects.equals(entries.get(key), expected.entries.get(key)))
                .map(key -> key + " is (" + entries.get(key) + "), expected (" + expected.entries.get(key) + ")")
                .toList();
        List<String> first = new ArrayList<>(all.subList(0, Math.min(3, all.size())));
        if (all.size() > first.size()) {
            first.add(all.size() + " differences in " + expected.size() + " keys");
        }
        return first;
    }
}
