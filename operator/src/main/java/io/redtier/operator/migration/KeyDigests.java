package io.redtier.operator.migration;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.redtier.runtime.protocol.Sha256;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import redis.clients.jedis.Connection;
import redis.clients.jedis.exceptions.JedisDataException;

/**
 * Reads keys in a form that does not depend on a server's version or encodings, as DUMP does. Keys and values are
 * strings with one character for each byte.
 *
 * @param exactExpiry whether expiration times are compared, and not only their presence. Before 7.0, Redis replicates
 *     relative times
 */
record KeyDigests(boolean exactExpiry) {

    /** Of a larger value only the length is read, so that no read delays the source's clients. */
    private static final long LARGEST_VALUE = 256 << 10;

    private static final long LARGEST_PIPELINE = 4 << 20;

    /** A key with its type and approximate size on the source, which decide how both sides are read. */
    record Key(String name, String type, long bytes) {

        private boolean isSmall() {
            return bytes <= LARGEST_VALUE;
        }

        private List<String> read() {
            return switch (type) {
                case "string" -> List.of(isSmall() ? "GET" : "STRLEN", name);
                case "hash" -> List.of(isSmall() ? "HGETALL" : "HLEN", name);
                case "set" -> List.of(isSmall() ? "SMEMBERS" : "SCARD", name);
                case "list" -> isSmall() ? List.of("LRANGE", name, "0", "-1") : List.of("LLEN", name);
                case "zset" -> isSmall() ? List.of("ZRANGE", name, "0", "-1", "WITHSCORES") : List.of("ZCARD", name);
                case "stream" -> isSmall() ? List.of("XRANGE", name, "-", "+") : List.of("XLEN", name);
                default -> List.of("TYPE", name);
            };
        }
    }

    static List<Key> describe(Node source, List<String> names) {
        List<Object> replies = pipeline(
                source,
                names.stream()
                        .flatMap(name -> Stream.of(List.of("TYPE", name), List.of("MEMORY", "USAGE", name)))
                        .toList());
        List<Key> keys = new ArrayList<>();
        for (int i = 0; i < names.size(); i++) {
            long bytes = replies.get(2 * i + 1) instanceof Long size ? size : 0;
            keys.add(new Key(names.get(i), text(replies.get(2 * i)), bytes));
        }
        return keys;
    }

    /** Returns those of the keys that the node does not have. */
    static List<String> missing(Node node, List<String> names) {
        List<Object> replies = pipeline(
                node, names.stream().map(name -> List.of("EXISTS", name)).toList());
        List<String> missing = new ArrayList<>();
        for (int i = 0; i < names.size(); i++) {
            if (replies.get(i).equals(0L)) {
                missing.add(names.get(i));
            }
        }
        return missing;
    }

    /** Returns one digest of the value and the expiration time for each key. */
    List<String> read(Node node, List<Key> keys) {
        List<String> digests = new ArrayList<>();
        while (digests.size() < keys.size()) {
            List<List<String>> commands = new ArrayList<>();
            long bytes = 0;
            for (int i = digests.size(); i < keys.size() && bytes < LARGEST_PIPELINE; i++) {
                Key key = keys.get(i);
                commands.add(List.of(exactExpiry ? "PEXPIRETIME" : "PTTL", key.name));
                commands.add(key.read());
                bytes += key.isSmall() ? key.bytes : 0;
            }
            List<Object> replies = pipeline(node, commands);
            for (int i = 0; i < replies.size(); i += 2) {
                long expiry = (Long) replies.get(i);
                digests.add((exactExpiry ? expiry : Math.min(expiry, 0)) + " "
                        + digest(keys.get(digests.size()).type, replies.get(i + 1)));
            }
        }
        return digests;
    }

    static String digest(String type, Object reply) {
        if (!(reply instanceof List<?> list)) {
            String value = text(reply);
            // The encoding of a HyperLogLog depends on the server's settings.
            return value.startsWith("HYLL") ? "HYLL" : hash(List.of(value));
        }
        List<String> parts = new ArrayList<>();
        if (type.equals("hash") || type.equals("zset")) {
            for (int i = 0; i + 1 < list.size(); i += 2) {
                String value = text(list.get(i + 1));
                parts.add(join(List.of(text(list.get(i)), type.equals("zset") ? score(value) : value)));
            }
        } else {
            list.forEach(element -> parts.add(text(element)));
        }
        if (type.equals("hash") || type.equals("set")) {
            Collections.sort(parts);
        }
        return hash(parts);
    }

    /** Redis 7.2 changed how many digits it prints. Adding zero turns -0 into 0, as some encodings do. */
    private static String score(String printed) {
        return printed.endsWith("inf") ? printed : Double.toString(Double.parseDouble(printed) + 0.0);
    }

    private static String text(Object reply) {
        if (reply instanceof byte[] bytes) {
            return new String(bytes, ISO_8859_1);
        }
        if (reply instanceof List<?> list) {
            return join(list.stream().map(KeyDigests::text).toList());
        }
        return reply instanceof JedisDataException ? "WRONGTYPE" : String.valueOf(reply);
    }

    private static String join(List<String> parts) {
        StringBuilder joined = new StringBuilder();
        parts.forEach(part -> joined.append(part.length()).append(':').append(part));
        return joined.toString();
    }

    private static String hash(List<String> parts) {
        MessageDigest digest = Sha256.newDigest();
        for (String part : parts) {
            digest.update(
                    ByteBuffer.allocate(Integer.BYTES).putInt(part.length()).array());
            digest.update(part.getBytes(ISO_8859_1));
        }
        return HexFormat.of().formatHex(digest.digest());
    }

    /** Throws every error except WRONGTYPE, which is a property of the key. */
    private static List<Object> pipeline(Node node, List<List<String>> commands) {
        Connection connection = node.jedis().getConnection();
        for (List<String> command : commands) {
            connection.sendCommand(
                    Node.command(command.get(0)),
                    command.stream()
                            .skip(1)
                            .map(argument -> argument.getBytes(ISO_8859_1))
                            .toArray(byte[][]::new));
        }
        List<Object> replies = connection.getMany(commands.size());
        for (Object reply : replies) {
            if (reply instanceof JedisDataException error
                    && !String.valueOf(error.getMessage()).startsWith("WRONGTYPE")) {
                throw error;
            }
        }
        return replies;
    }
}
