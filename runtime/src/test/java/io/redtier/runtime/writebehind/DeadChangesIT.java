package io.redtier.runtime.writebehind;

import static io.redtier.runtime.redis.script.ScriptValues.bytes;
import static io.redtier.runtime.redis.script.ScriptValues.text;
import static io.redtier.runtime.testing.Documents.CLUSTER;
import static io.redtier.runtime.testing.Documents.products;
import static io.redtier.runtime.testing.Documents.standalone;
import static io.redtier.runtime.testing.Documents.writeBehind;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.redtier.runtime.Cache;
import io.redtier.runtime.Redtier;
import io.redtier.runtime.WriteBehind;
import io.redtier.runtime.WriteBehindFullException;
import io.redtier.runtime.redis.RedisConnection;
import io.redtier.runtime.redis.settings.ConnectionSettings;
import io.redtier.runtime.testing.Instances;
import io.redtier.runtime.testing.OneRedis;
import io.redtier.runtime.writebehind.Partition.Ended;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import redis.clients.jedis.Jedis;

/** Which dead letters a partition keeps and requeues, also alongside instances of version 1.4.0. */
@Timeout(300)
class DeadChangesIT {
    private static final String FLUSHER = "me";
    private static final int UNCOUNTED = 1250;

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
        partition = Partition.of(connection, "catalog:", "products", Partition.numberOf("42"));
        redis = REDIS.server().connect();
        partition.take(FLUSHER, Duration.ofHours(1), 1, Duration.ZERO, "", 0, 0);
    }

    @AfterEach
    void disconnect() {
        redis.close();
        connection.close();
    }

    private String append(String key, int value) {
        SingleChanges.append(partition, key, bytes(value));
        return redis.hget(partition.base() + ":pending", key);
    }

    private void fail(String key, int value) {
        assertThat(partition.fail(FLUSHER, new Ended(key, List.of(append(key, value))), "no", 1))
                .isTrue();
    }

    private void failKeys(int count) {
        IntStream.range(0, count).forEach(i -> fail("k" + i, i));
    }

    private void write(String key, int value) {
        assertThat(partition.done(FLUSHER, List.of(new Ended(key, List.of(append(key, value))))))
                .isTrue();
    }

    private List<String> letters() {
        return partition.letters(10).stream()
                .map(letter -> letter.key() + "=" + text(letter.value()))
                .toList();
    }

    private Object runOfVersion140(String script, String suffixes, String... arguments) {
        try (InputStream in = getClass().getResourceAsStream("/redtier/1.4.0/behind_" + script + ".lua")) {
            return redis.eval(
                    text(in.readAllBytes()),
                    Stream.of(suffixes.split(" ", -1))
                            .map(suffix -> partition.base() + ":" + suffix)
                            .toList(),
                    List.of(arguments));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void deadLettersStayAndTheExcessCountsTowardMaxPending() {
        failKeys(UNCOUNTED + 2);
        assertThat(partition.content().dead()).isEqualTo(UNCOUNTED + 2);

        try (Redtier redtier = Instances.patient()
                .document(products(standalone(REDIS.server().address()), writeBehind(3 * Partition.COUNT)))
                .build()) {
            Instances.awaitConnected(redtier);
            Cache<Integer> products = redtier.cache("products", Integer.class);
            WriteBehind<Integer> changes = redtier.writeBehind("products", Integer.class);
            products.put("42", 1);

            assertThatThrownBy(() -> products.put("42", 2))
                    .isInstanceOf(WriteBehindFullException.class)
                    .hasMessageContainingAll("too many dead letters", "maxPending (24)", "requeue or discard");
            assertThat(products.get("42", key -> 0).value()).isEqualTo(1);

            List<WriteBehind.DeadChange<Integer>> letters = changes.dead(2);
            assertThat(changes.requeue(letters.get(0).id())).isTrue();
            assertThat(changes.discard(letters.get(1).id())).isTrue();
            assertThat(products.put("42", 3)).isTrue();
            assertThat(changes.stats().pending()).isEqualTo(3);
        }
    }

    @Test
    void aDeadLetterReplacesOnlyThePreviousOneOfItsKey() {
        fail("other", 0);
        fail("42", 1);
        fail("42", 2);
        assertThat(letters()).containsExactly("42=2", "other=0");

        write("42", 3);
        write("42", 4);
        assertThat(letters()).containsExactly("42=2", "other=0");

        fail("42", 5);
        assertThat(letters()).containsExactly("42=5", "other=0");
    }

    @Test
    void removingAnOutdatedDeadLetterRemovesItsIndexEntry() {
        fail("42", 1);
        write("42", 2);

        partition.takeDead(partition.letters(1).get(0).id(), false);

        assertThat(redis.hkeys(partition.base() + ":newest-dead")).doesNotContain("42");
    }

    @Test
    void theMigrationOfFormat1DoesNotReadNewDeadLetters() {
        failKeys(100);
        redis.sendCommand(() -> bytes("CONFIG"), "RESETSTAT");

        partition.adoptDead();

        assertThat(redis.info("commandstats")).contains("cmdstat_xrange:calls=1,");
    }

    /** Each step runs with the script of version 1.4.0 if its flag is set. */
    @ParameterizedTest
    @CsvSource({
        "false,false,false",
        "false,false,true",
        "false,true,false",
        "false,true,true",
        "true,false,false",
        "true,false,true",
        "true,true,false"
    })
    void aDeadLetterIsRequeuedUnlessANewerChangeWasWritten(boolean oldFail, boolean oldWrite, boolean oldRequeue) {
        for (String key : List.of("current", "outdated")) {
            if (oldFail) {
                runOfVersion140(
                        "fail",
                        "owner changes pending failures newest-dead unsettled dead",
                        FLUSHER,
                        key,
                        "no",
                        "1",
                        Integer.toString(UNCOUNTED),
                        append(key, 1));
            } else {
                fail(key, 1);
            }
        }
        if (oldWrite) {
            runOfVersion140(
                    "done",
                    "owner changes pending failures newest-dead unsettled",
                    FLUSHER,
                    append("outdated", 2),
                    "outdated");
        } else {
            write("outdated", 2);
        }
        assertThat(letters()).containsExactly("outdated=1", "current=1");

        partition.adoptDead();
        for (Partition.Dead letter : partition.letters(10)) {
            if (oldRequeue) {
                runOfVersion140("dead", "dead changes pending failures newest-dead", letter.id(), "1");
            } else {
                partition.takeDead(letter.id(), true);
            }
        }

        assertThat(text(SingleChanges.read(partition, "current"))).isEqualTo("1");
        assertThat(partition.content()).matches(content -> content.pending() == 1 && content.dead() == 0);
    }
}
