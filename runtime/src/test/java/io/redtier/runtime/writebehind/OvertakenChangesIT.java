package io.redtier.runtime.writebehind;

import static io.redtier.runtime.testing.Documents.CLUSTER;
import static io.redtier.runtime.testing.Documents.cacheDocument;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.redtier.runtime.Redtier;
import io.redtier.runtime.contract.KeySchema;
import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.document.PolicyDocument.PreviousLocation;
import io.redtier.runtime.document.PolicyDocuments;
import io.redtier.runtime.testing.FirstFormatPartition;
import io.redtier.runtime.testing.Instances;
import io.redtier.runtime.testing.OneRedis;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import redis.clients.jedis.Jedis;

/** A flusher before 1.2.0 that started after a move has written newer changes, and ignored the previous location. */
@Timeout(120)
class OvertakenChangesIT {
    @RegisterExtension
    static final OneRedis REDIS = new OneRedis();

    private PolicyDocument current;

    @BeforeEach
    void leaveAChangeUnderThePreviousPrefix() {
        current = cacheDocument(REDIS.server().address(), """
                "ttl": "1h", "strategy": "WriteBehind", "writeBehind": {"flushInterval": "100ms"}""");
        String before = new String(PolicyDocuments.write(current), UTF_8).replace("catalog:", "previous:");
        try (Redtier redtier = start(PolicyDocuments.read(before.getBytes(UTF_8)))) {
            redtier.cache("products", String.class).put("7", "old");
        }
    }

    @Test
    void keepsButNeitherServesNorWritesChangesThatAnOlderFlusherMayHaveOvertaken() {
        PolicyDocument moved = movedAt(System.currentTimeMillis());
        runOlderFlusher();

        assertThat(readAndFlush(moved)).containsExactly("read origin", "new");
        assertThat(readAndFlush(moved)).as("after a restart").containsExactly("read origin", "new");
        try (Jedis redis = REDIS.server().connect()) {
            assertThat(redis.xlen(base("previous:") + ":changes")).isOne();
        }
    }

    @Test
    void writesChangesIfOnlyCurrentFlushersHaveRunSinceTheMove() {
        runOlderFlusher();
        PolicyDocument moved = movedAt(System.currentTimeMillis() + 1);
        readAndFlush(current);

        assertThat(readAndFlush(moved)).containsExactly("read old", "old", "new");
    }

    private static List<String> readAndFlush(PolicyDocument document) {
        List<String> seen = new CopyOnWriteArrayList<>();
        try (Redtier redtier = start(document)) {
            seen.add("read "
                    + redtier.cache("products", String.class)
                            .get("7", key -> "origin")
                            .value());
            redtier.cache("products", String.class).put("7", "new");
            redtier.writeBehind("products", String.class)
                    .flushWith(batch -> batch.changes().forEach(change -> seen.add(change.value())));
            // After a minute, the previous location can also be forgotten.
            await().atMost(Duration.ofSeconds(60)).until(() -> seen.contains("new"));
        }
        return seen;
    }

    private static void runOlderFlusher() {
        try (Jedis redis = REDIS.server().connect()) {
            FirstFormatPartition old = new FirstFormatPartition(redis, base("catalog:"));
            old.take(10);
            old.stop();
        }
    }

    private static String base(String prefix) {
        return KeySchema.writeBehindKey(prefix, "products", Partition.numberOf("7"));
    }

    private PolicyDocument movedAt(long millis) {
        PreviousLocation location = new PreviousLocation(
                PreviousLocation.Kind.WriteBehind,
                "products",
                "shop/catalog",
                CLUSTER,
                "previous:",
                current.clusters().get(CLUSTER),
                new PreviousLocation.Move(1, millis, 0));
        return current.withPreviousLocations(List.of(location)).withGeneration(2);
    }

    private static Redtier start(PolicyDocument document) {
        Redtier redtier = Instances.patient().document(document).build();
        Instances.awaitConnected(redtier);
        return redtier;
    }
}
