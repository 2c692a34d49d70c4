package io.redtier.operator.usage;

import io.redtier.operator.connection.ShortenedStrings;
import io.redtier.operator.usage.Sample.Group;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import redis.clients.jedis.Connection;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.exceptions.JedisRedirectionException;

/**
 * Measures the keys of one round of a scan, a batch at a time. Reads no value, and leaves the LRU and LFU data of keys
 * unchanged. Not thread-safe.
 */
final class KeyBatches {

    /** Redis counts PTTL as a hit, so only the first keys of a group are checked, and then one in many. */
    private static final int FIRST_TTLS = 8;

    private static final int TTL_EVERY = 128;

    /** MEMORY USAGE extrapolates a collection from five elements. Big keys are measured again with more. */
    private static final long BIG_KEY = 32 << 10;

    private static final int BIG_KEYS_PER_BATCH = 2;
    private static final byte[] USAGE = ascii("USAGE");
    private static final byte[] SAMPLES = ascii("SAMPLES");
    private static final byte[] MORE_ELEMENTS = ascii("200");

    /** So many keys of a batch with the same hash tag are no coincidence. */
    private static final int COLOCATED = 6;

    private final Connection redis;
    private final KeyOwners owners;
    private final boolean sharded;
    private final Sample sample = new Sample();
    private boolean sized;

    /** @param sized whether to try MEMORY USAGE */
    KeyBatches(Connection redis, KeyOwners owners, boolean sharded, boolean sized) {
        this.redis = redis;
        this.owners = owners;
        this.sharded = sharded;
        this.sized = sized;
    }

    // Keys are compared by identity only.
    @SuppressWarnings("ArrayRecordComponent")
    private record Measured(byte[] key, long bytes) {}

    Sample sample() {
        return sample;
    }

    /** Returns false once the server has rejected MEMORY USAGE. Keys are then only counted. */
    boolean isSized() {
        return sized;
    }

    void measure(List<byte[]> scanned) {
        List<byte[]> keys = new ArrayList<>();
        for (byte[] key : scanned) {
            // A shortened name cannot be sent back to Redis, but its start shows the owner.
            ShortenedStrings.originalLength(key)
                    .ifPresentOrElse(
                            length -> sample.addLongName(Group.of(owners.ownerOf(key), length, false), key, length),
                            () -> keys.add(key));
        }
        List<Measured> measured = sized ? sizes(keys) : List.of();
        if (!sized) {
            measured = keys.stream().map(key -> new Measured(key, 0)).toList();
        }
        Map<String, Integer> tags = new HashMap<>();
        if (sharded) {
            keys.forEach(key -> tags.merge(hashTag(key), 1, Integer::sum));
            tags.remove("");
        }
        List<Group> checked = new ArrayList<>();
        for (Measured one : measured) {
            boolean colocated = sharded && tags.getOrDefault(hashTag(one.key()), 0) >= COLOCATED;
            Group group = Group.of(owners.ownerOf(one.key()), one.bytes(), colocated);
            sample.addKey(group, one.key(), one.bytes());
            long seen = sample.tally(group).keys();
            if (!group.owner().equals(Owner.REDTIER) && (seen <= FIRST_TTLS || seen % TTL_EVERY == 0)) {
                redis.sendCommand(Command.PTTL, one.key());
                checked.add(group);
            }
        }
        List<Object> ttls = redis.getMany(checked.size());
        for (int i = 0; i < checked.size(); i++) {
            if (ttls.get(i) instanceof Long millis && millis >= -1) {
                sample.addTtl(checked.get(i), millis >= 0);
            }
        }
    }

    /** Omits the keys that were deleted or migrated since the scan returned them. */
    private List<Measured> sizes(List<byte[]> keys) {
        keys.forEach(key -> redis.sendCommand(Command.MEMORY, USAGE, key));
        List<Measured> measured = replies(keys);
        List<Measured> big = measured.stream()
                .filter(one -> one.bytes() >= BIG_KEY)
                .sorted(Comparator.comparingLong(Measured::bytes).reversed())
                .limit(BIG_KEYS_PER_BATCH)
                .toList();
        big.forEach(one -> redis.sendCommand(Command.MEMORY, USAGE, one.key(), SAMPLES, MORE_ELEMENTS));
        measured.removeAll(big);
        measured.addAll(replies(big.stream().map(Measured::key).toList()));
        return measured;
    }

    private List<Measured> replies(List<byte[]> keys) {
        List<Object> replies = redis.getMany(keys.size());
        List<Measured> measured = new ArrayList<>();
        for (int i = 0; i < keys.size(); i++) {
            if (replies.get(i) instanceof Long bytes && bytes >= 0) {
                measured.add(new Measured(keys.get(i), bytes));
            } else if (replies.get(i) instanceof JedisDataException error
                    && !(error instanceof JedisRedirectionException)) {
                if (!isRejection(error)) {
                    throw error;
                }
                sized = false;
            }
        }
        return measured;
    }

    /** Returns whether the server lacks or denies a command, as opposed to being busy or loading. */
    static boolean isRejection(JedisDataException error) {
        String message = String.valueOf(error.getMessage());
        return message.startsWith("ERR") || message.startsWith("NOPERM");
    }

    /** Returns an empty string for a key without a hash tag. */
    private static String hashTag(byte[] key) {
        String text = new String(key, StandardCharsets.ISO_8859_1);
        int open = text.indexOf('{');
        int close = open < 0 ? -1 : text.indexOf('}', open);
        return close < 0 ? "" : text.substring(open + 1, close);
    }

    private static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }
}
