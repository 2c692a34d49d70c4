package io.redtier.operator.migration;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.redtier.operator.externalredis.Obstacle;
import io.redtier.operator.migration.KeyDigests.Key;
import io.redtier.runtime.mask.Masks;
import io.redtier.runtime.protocol.InfoReply;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.params.ScanParams;
import redis.clients.jedis.resps.ScanResult;

/**
 * Compares a copy with its source while clients write. A key counts as different only if WATCH proves that it did not
 * change on the source while both sides were read. The comparison runs in steps, and takes turns between all shards and
 * databases, so that it has a sample of each when the time limit ends it early. Not thread-safe.
 */
final class Comparison {

    private static final Duration TIME_LIMIT = Duration.ofSeconds(60);
    private static final Duration CATCH_UP = Duration.ofSeconds(2);

    /** A key that expires sooner may be gone on one side already, because the clocks differ. */
    private static final Duration CLOCK_SKEW = Duration.ofSeconds(30);

    private static final int BATCH = 1000;
    private static final int LONGEST_NAME = 48;

    /** @param ofCopy whether the scan looks for keys that only the copy has */
    private record Scan(int shard, int database, boolean ofCopy, String cursor) {}

    private final Deque<Scan> scans = new ArrayDeque<>();
    private final KeyDigests digests;
    private long total;
    private long compared;
    private boolean skipped;
    private Duration spent = Duration.ZERO;

    Comparison(List<ShardCopy> shards) {
        boolean exactExpiry = true;
        for (int i = 0; i < shards.size(); i++) {
            InfoReply source = shards.get(i).source().info();
            exactExpiry &= ServerVersion.of(source).isAtLeast(7, 0);
            total += source.keys();
            Set<Integer> databases = new TreeSet<>(source.databases().keySet());
            databases.addAll(shards.get(i).copy().info().databases().keySet());
            for (int database : databases) {
                scans.add(new Scan(i, database, false, ScanParams.SCAN_POINTER_START));
                scans.add(new Scan(i, database, true, ScanParams.SCAN_POINTER_START));
            }
        }
        digests = new KeyDigests(exactExpiry);
    }

    boolean isFinished() {
        return scans.isEmpty() || spent.compareTo(TIME_LIMIT) >= 0;
    }

    /** Returns how much was compared, such as {@code all 1000 keys}. */
    String coverage() {
        return scans.isEmpty() && !skipped
                ? "all " + compared + " keys"
                : compared + " of " + Math.max(total, compared) + " keys";
    }

    /** Compares keys for about {@code duration}, and returns the description of the first difference. */
    Optional<String> advance(List<ShardCopy> shards, Duration duration) throws Obstacle {
        for (ShardCopy shard : shards) {
            // Since 7.2, this keeps the reads from affecting eviction.
            shard.source().error("CLIENT", "NO-TOUCH", "ON");
            // A replica in Cluster mode redirects reads without this. Other servers reject it.
            shard.copy().error("READONLY");
        }
        long start = System.nanoTime();
        try {
            while (!scans.isEmpty() && System.nanoTime() - start < duration.toNanos()) {
                Optional<String> difference = step(shards.get(scans.element().shard()));
                if (difference.isPresent()) {
                    return difference;
                }
            }
            return Optional.empty();
        } finally {
            spent = spent.plusNanos(System.nanoTime() - start);
        }
    }

    private Optional<String> step(ShardCopy shard) throws Obstacle {
        Scan scan = scans.element();
        shard.source().select(scan.database());
        if (scan.database() > 0
                && scan.database() >= shard.copy().setting("databases").orElse(Long.MAX_VALUE)) {
            return Optional.of("database " + scan.database() + " does not exist on pod "
                    + shard.copy().name());
        }
        shard.copy().select(scan.database());
        ScanResult<byte[]> page = (scan.ofCopy() ? shard.copy() : shard.source())
                .jedis()
                .scan(scan.cursor().getBytes(ISO_8859_1), new ScanParams().count(BATCH));
        List<String> names = page.getResult().stream()
                .map(name -> new String(name, ISO_8859_1))
                .toList();
        try {
            for (String name : scan.ofCopy() ? KeyDigests.missing(shard.source(), names) : suspects(shard, names)) {
                if (differs(shard, name)) {
                    return Optional.of("key " + printable(name) + " in database " + scan.database() + " differs on pod "
                            + shard.copy().name());
                }
            }
        } catch (JedisConnectionException e) {
            // MEMORY USAGE is an estimate. A value that exceeds the limit for replies would do so on every retry.
            if (String.valueOf(e.getMessage()).contains("reply is larger")) {
                skipped = true;
                next(page);
            }
            throw e;
        }
        compared += scan.ofCopy() ? 0 : names.size();
        next(page);
        return Optional.empty();
    }

    private void next(ScanResult<byte[]> page) {
        Scan scan = scans.remove();
        if (!page.isCompleteIteration()) {
            scans.add(new Scan(scan.shard(), scan.database(), scan.ofCopy(), page.getCursor()));
        }
    }

    /** Returns the keys that differ although the source has the same value before and after the copy is read. */
    private List<String> suspects(ShardCopy shard, List<String> names) throws Obstacle {
        List<Key> keys = KeyDigests.describe(shard.source(), names);
        List<String> before = digests.read(shard.source(), keys);
        ShardCopy.awaitAll(List.of(shard), CATCH_UP);
        List<String> copied = digests.read(shard.copy(), keys);
        List<Key> unequal = new ArrayList<>();
        List<String> expected = new ArrayList<>();
        for (int i = 0; i < keys.size(); i++) {
            if (!before.get(i).equals(copied.get(i))) {
                unequal.add(keys.get(i));
                expected.add(before.get(i));
            }
        }
        List<String> after = digests.read(shard.source(), unequal);
        List<String> suspects = new ArrayList<>();
        for (int i = 0; i < unequal.size(); i++) {
            if (after.get(i).equals(expected.get(i))) {
                suspects.add(unequal.get(i).name());
            }
        }
        return suspects;
    }

    private boolean differs(ShardCopy shard, String name) throws Obstacle {
        Jedis source = shard.source().jedis();
        byte[] raw = name.getBytes(ISO_8859_1);
        source.sendCommand(Node.command("WATCH"), raw);
        long ttl = source.pttl(raw);
        List<Key> key = KeyDigests.describe(shard.source(), List.of(name));
        List<String> expected = digests.read(shard.source(), key);
        ShardCopy.awaitAll(List.of(shard), CATCH_UP);
        boolean equal = expected.equals(digests.read(shard.copy(), key));
        source.sendCommand(Node.command("MULTI"));
        boolean unchanged = source.sendCommand(Node.command("EXEC")) != null;
        return !equal && unchanged && (ttl < 0 || ttl > CLOCK_SKEW.toMillis());
    }

    static String printable(String key) {
        String name = Masks.text(key);
        StringBuilder text = new StringBuilder("\"");
        for (int i = 0; i < name.length(); i++) {
            if (text.length() > LONGEST_NAME) {
                return text + "...\"";
            }
            char c = name.charAt(i);
            text.append(
                    c < ' ' || c > '~' || c == '"' || c == '\\'
                            ? "\\x" + HexFormat.of().toHexDigits((byte) c)
                            : c);
        }
        return text + "\"";
    }
}
