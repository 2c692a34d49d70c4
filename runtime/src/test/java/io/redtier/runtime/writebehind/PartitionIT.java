package io.redtier.runtime.writebehind;

import static io.redtier.runtime.testing.Documents.CLUSTER;
import static io.redtier.runtime.testing.Documents.standalone;
import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.redtier.runtime.redis.RedisConnection;
import io.redtier.runtime.redis.settings.ConnectionSettings;
import io.redtier.runtime.testing.OneRedis;
import io.redtier.runtime.testing.RoundTrips;
import io.redtier.runtime.writebehind.Partition.Ended;
import io.redtier.runtime.writebehind.Partition.Entry;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import redis.clients.jedis.Jedis;

/** Guarantees of a partition for repeated and late calls, and for callers with a wrong clock. */
@Timeout(60)
class PartitionIT {
    private static final Duration LEASE = Duration.ofSeconds(10);
    private static final Duration HOUR = Duration.ofHours(1);

    @RegisterExtension
    static final OneRedis REDIS = new OneRedis();

    private RedisConnection connection;
    private Partition partition;
    private Jedis redis;

    @BeforeEach
    void connect() {
        connection = new RedisConnection(
                CLUSTER,
                standalone(REDIS.server().address()),
                new ConnectionSettings(Path.of("none"), Duration.ofSeconds(10), 2, true),
                new SimpleMeterRegistry());
        partition = Partition.of(connection, "catalog:", "products", 0);
        redis = REDIS.server().connect();
    }

    @AfterEach
    void disconnect() {
        redis.close();
        connection.close();
    }

    private void append(String key, String value) {
        SingleChanges.append(partition, key, value.getBytes(StandardCharsets.UTF_8));
    }

    private List<Entry> take() {
        return partition.take("me", LEASE, 1000, Duration.ZERO, "", 0, 0).entries();
    }

    private static String value(Entry entry) {
        return new String(entry.value(), StandardCharsets.UTF_8);
    }

    @Test
    void anAppendRepeatedAfterItsReplyWasLostIsNoNewerThanWhatCameBetween() throws IOException {
        append("scripts are known", "now");
        String sent = RoundTrips.during(REDIS.server(), "EVALSHA", () -> append("42", "first"))
                .get(0)
                .replaceFirst("^.*?\"EVALSHA\"", "");
        List<String> words = new ArrayList<>();
        for (Matcher word = Pattern.compile("\"([^\"]*)\"").matcher(sent); word.find(); ) {
            words.add(word.group(1));
        }
        int keys = Integer.parseInt(words.get(1));
        append("42", "second");
        redis.evalsha(words.get(0), words.subList(2, 2 + keys), words.subList(2 + keys, words.size()));
        assertThat(take()).extracting(PartitionIT::value).containsExactly("now", "second");
        assertThat(partition.content().pending()).isEqualTo(2);
    }

    @Test
    void aClockThatHasSteppedBackMakesNoChangeWait() {
        String ahead = System.currentTimeMillis() + HOUR.toMillis() + "-0";
        redis.eval(
                "redis.call('XADD', KEYS[1], ARGV[1], 'key', '42', 'value', 'lamp')",
                List.of(partition.base() + ":changes"),
                List.of(ahead));
        assertThat(partition
                        .take("me", LEASE, 1000, Duration.ofSeconds(1), "", 0, 0)
                        .entries())
                .extracting(PartitionIT::value)
                .containsExactly("lamp");
        assertThat(partition.content().oldestAgeMillis()).isZero();
    }

    @Test
    void oneReadBringsNoMoreThanItsBytesAndWhatWasSupersededIsNeverRead() {
        String large = "x".repeat(400_000);
        for (int i = 0; i < 10; i++) {
            append("hot", large + i);
            append("k" + i, large);
        }
        int reads = 0;
        List<String> keys = new ArrayList<>();
        for (List<Entry> some = take(); !some.isEmpty(); some = take()) {
            reads++;
            assertThat(some.stream().mapToInt(entry -> entry.value().length).sum())
                    .isLessThanOrEqualTo(Partition.LONGEST_READ);
            some.forEach(entry -> keys.add(entry.key()));
            partition.done(
                    "me",
                    some.stream()
                            .map(entry -> new Ended(entry.key(), List.of(entry.id())))
                            .toList());
        }
        assertThat(keys).hasSize(11).contains("hot", "k0", "k9");
        assertThat(reads).isBetween(5, 12);
        assertThat(redis.keys("*:changes")).as("all were removed").allMatch(stream -> redis.xlen(stream) == 0);
    }

    @Test
    void aNewlyAcquiredPartitionIsReadFromItsFirstChangeEvenAfterALostReply() {
        append("42", "old");
        Partition.Taken before = partition.take("me", LEASE, 1000, Duration.ZERO, "", 0, 0);
        redis.del(partition.base() + ":owner");
        // It goes on behind the change that has failed. This reply is lost.
        partition.take("me", LEASE, 1000, Duration.ZERO, before.last(), 1, before.token());
        append("42", "new");
        List<Entry> again = partition
                .take("me", LEASE, 1000, Duration.ZERO, before.last(), 1, before.token())
                .entries();
        assertThat(again).extracting(PartitionIT::value).containsExactly("new");
        partition.done("me", List.of(new Ended("42", List.of(again.get(0).id()))));
        assertThat(take()).as("nothing older is written over it").isEmpty();
    }

    @Test
    void changesAreWrittenThatFillRedis() {
        append("good", "lamp");
        append("bad", "x");
        redis.configSet("maxmemory", "1");
        try {
            List<Entry> some = take();
            assertThat(some).extracting(Entry::key).containsExactly("good", "bad");
            assertThat(partition.done(
                            "me", List.of(new Ended("good", List.of(some.get(0).id())))))
                    .isTrue();
            assertThat(partition.fail("me", new Ended("bad", List.of(some.get(1).id())), "no", 1))
                    .isTrue();
            assertThat(partition.content()).matches(content -> content.pending() == 0 && content.dead() == 1);
        } finally {
            redis.configSet("maxmemory", "0");
        }
    }

    @Test
    void whoIsLateRemovesNothing() {
        append("42", "lamp");
        List<Entry> late = take();
        redis.del(partition.base() + ":owner");
        partition.take("other", LEASE, 1000, Duration.ZERO, "", 0, 0);
        Ended ended = new Ended("42", List.of(late.get(0).id()));
        assertThat(partition.done("me", List.of(ended))).isFalse();
        assertThat(partition.fail("me", ended, "no", 1)).isFalse();
        assertThat(partition.content()).matches(content -> content.pending() == 1 && content.dead() == 0);
    }

    @Test
    void deadLettersAreGivenInPortionsAndKeysAreWhatTheyWere() {
        String half = "half \uD83D";
        String other = "half \uD83C";
        append(half, "x".repeat(700_000));
        append(other, "y".repeat(700_000));
        for (List<Entry> some = take(); !some.isEmpty(); some = take()) {
            some.forEach(entry -> partition.fail("me", new Ended(entry.key(), List.of(entry.id())), "no", 1));
        }
        assertThat(partition.letters(10)).extracting(Partition.Dead::key).containsExactly(other, half);
        assertThat(partition.letters(1)).hasSize(1);
    }
}
