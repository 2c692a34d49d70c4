package io.redtier.runtime;

import static io.redtier.runtime.testing.Documents.cacheDocument;
import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.document.PolicyDocuments;
import io.redtier.runtime.testing.Instances;
import io.redtier.runtime.testing.OneRedis;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;

/** Write-behind changes that fail, and the guarantees for pending ones. */
@Timeout(300)
class WriteBehindFailuresIT {
    private static final String BEHIND =
            "\"ttl\": \"1h\", \"strategy\": \"WriteBehind\", \"writeBehind\": {\"flushInterval\": \"50ms\", \"batchSize\": 10,"
                    + " \"maxAttempts\": 2}";

    @RegisterExtension
    static final OneRedis REDIS = new OneRedis();

    private final Map<String, String> origin = new ConcurrentHashMap<>();

    private static PolicyDocument document(String cache) {
        return cacheDocument(REDIS.server().address(), cache);
    }

    private void write(BatchWriter.Batch<String> batch) {
        batch.changes().forEach(change -> origin.put(change.key(), change.value()));
    }

    @Test
    void asManyRefusedChangesAsABatchHoldUpNoOther() throws Exception {
        try (Redtier redtier = Instances.patient().document(document(BEHIND)).build()) {
            Cache<String> products = redtier.cache("products", String.class);
            // In each partition more of them than a batch has.
            IntStream.range(0, 200).forEach(i -> products.put("bad" + i, "x"));
            IntStream.range(0, 20).forEach(i -> products.put("good" + i, "y"));
            try (Listening flusher = redtier.writeBehind("products", String.class)
                    .flushWith(batch -> {
                        if (batch.changes().stream()
                                .anyMatch(change -> change.key().startsWith("bad"))) {
                            throw new SQLException("value too long for column");
                        }
                        write(batch);
                    })) {
                eventually().until(origin::size, size -> size == 20);
            }
        }
    }

    @Test
    void onlyTheNewestChangeIsWrittenInWhateverOrderDeadOnesAreRequeued() throws Exception {
        AtomicBoolean refusing = new AtomicBoolean(true);
        List<String> written = new CopyOnWriteArrayList<>();
        try (Redtier redtier = Instances.patient().document(document(BEHIND)).build()) {
            Cache<String> products = redtier.cache("products", String.class);
            WriteBehind<String> changes = redtier.writeBehind("products", String.class);
            try (Listening flusher = changes.flushWith(batch -> {
                if (refusing.get()) {
                    throw new ChangeRefusedException("no", null);
                }
                batch.changes().forEach(change -> written.add(change.value()));
            })) {
                List<String> ids = new ArrayList<>();
                for (String value : List.of("refused 1", "refused 2", "refused 3")) {
                    products.put("42", value);
                    List<WriteBehind.DeadChange<String>> dead = eventually()
                            .until(() -> changes.dead(10), letters -> letters.stream()
                                    .anyMatch(letter -> value.equals(letter.value())));
                    assertThat(dead).hasSize(1);
                    ids.add(dead.get(0).id());
                }
                refusing.set(false);
                assertThat(changes.requeue(ids.get(0))).isFalse();
                assertThat(changes.requeue(ids.get(2))).isTrue();
                eventually().until(() -> written, List.of("refused 3")::equals);
                assertThat(changes.requeue(ids.get(1))).isFalse();
                products.put("43", "last");
                eventually().until(() -> written, actual -> actual.contains("last"));
                assertThat(written).containsExactly("refused 3", "last");
                assertThat(changes.stats()).matches(stats -> stats.pending() == 0 && stats.dead() == 0);
            }
        }
    }

    /** A value that is no longer read while memory is short. */
    record Heavy(@JsonValue String name) {
        static final AtomicBoolean SHORT_OF_MEMORY = new AtomicBoolean();

        @JsonCreator
        static Heavy of(String name) {
            if (SHORT_OF_MEMORY.get()) {
                throw new OutOfMemoryError("as in a test");
            }
            return new Heavy(name);
        }
    }

    @Test
    void aShortLackOfMemoryEndsNoFlusher() throws Exception {
        List<Heavy> written = new CopyOnWriteArrayList<>();
        Heavy.SHORT_OF_MEMORY.set(true);
        try (Redtier redtier = Instances.patient().document(document(BEHIND)).build()) {
            Cache<Heavy> products = redtier.cache("products", Heavy.class);
            IntStream.range(0, 40).forEach(i -> products.put("k" + i, new Heavy("v" + i)));
            try (Listening flusher = redtier.writeBehind("products", Heavy.class)
                    .flushWith(batch -> batch.changes().forEach(change -> written.add(change.value())))) {
                try (Jedis redis = REDIS.server().connect()) {
                    eventually()
                            .until(() -> redis.keys("catalog:behind:*:owner").size(), size -> size == 8);
                }
                Heavy.SHORT_OF_MEMORY.set(false);
                eventually().until(written::size, size -> size == 40);
            }
        }
    }

    @Test
    void whatWaitsUnderAnotherKeyPrefixIsReadAndWrittenBeforeWhatCameLater(@TempDir Path policies) throws Exception {
        List<String> written = new CopyOnWriteArrayList<>();
        try (Redtier redtier = followed(policies)) {
            Cache<String> products = redtier.cache("products", String.class);
            products.put("42", "old place");
            products.put("43", "old place");
            change(redtier, policies, document(BEHIND).withGeneration(2), "catalog:", "shop:");
            assertThat(products.get("42", key -> "origin").value()).isEqualTo("old place");
            products.put("43", "new place");
            assertThat(products.get("43", key -> "origin").value()).isEqualTo("new place");
            try (Listening flusher = redtier.writeBehind("products", String.class)
                    .flushWith(batch ->
                            batch.changes().forEach(change -> written.add(change.key() + " " + change.value())))) {
                soon().until(() -> written.contains("42 old place") && written.contains("43 new place"));
            }
            assertThat(written.subList(written.indexOf("43 new place"), written.size()))
                    .doesNotContain("43 old place");
        }
    }

    @Test
    void whatWaitsInARedisThatThePolicyHasLeftIsReadAndWritten(@TempDir Path policies) throws Exception {
        PolicyDocument next = cacheDocument(REDIS.servers().primary().address(), BEHIND);
        try (Redtier redtier = followed(policies)) {
            Cache<String> products = redtier.cache("products", String.class);
            products.put("45", "old place");
            change(redtier, policies, next.withGeneration(2), "", "");
            assertThat(products.get("45", key -> "origin").value()).isEqualTo("old place");
            products.put("46", "new place");
            try (Listening flusher =
                    redtier.writeBehind("products", String.class).flushWith(this::write)) {
                soon().until(origin::size, size -> size == 2);
            }
            assertThat(origin).containsEntry("45", "old place").containsEntry("46", "new place");
        }
    }

    @Test
    void whatFailsUnderAnEarlierKeyPrefixIsNotWrittenOverWhatCameLater(@TempDir Path policies) throws Exception {
        List<String> written = new CopyOnWriteArrayList<>();
        try (Redtier redtier = followed(policies);
                Jedis redis = REDIS.server().connect()) {
            Cache<String> products = redtier.cache("products", String.class);
            products.put("44", "old place");
            change(redtier, policies, document(BEHIND).withGeneration(2), "catalog:", "shop:");
            products.put("44", "new place");
            try (Listening flusher = redtier.writeBehind("products", String.class)
                    .flushWith(batch -> {
                        // It is refused for as long as the newer one is not written.
                        if (written.isEmpty() && batch.changes().get(0).value().equals("old place")) {
                            throw new SQLException("the row is locked");
                        }
                        batch.changes().forEach(change -> written.add(change.value()));
                    })) {
                soon().until(() -> written, actual -> actual.contains("new place"));
                eventually().until(() -> redis.keys("*behind:*:changes").stream()
                        .allMatch(changes -> redis.xlen(changes) == 0));
            }
            assertThat(written).containsExactly("new place");
        }
    }

    @Test
    void underAnotherStrategyAPutIsNewerThanWhatWaits(@TempDir Path policies) throws Exception {
        try (Redtier redtier = followed(policies)) {
            Cache<String> products = redtier.cache("products", String.class);
            products.put("42", "behind");
            change(redtier, policies, document("\"ttl\": \"1h\"").withGeneration(2), "", "");
            assertThat(products.get("42", key -> "origin").value()).isEqualTo("behind");
            products.put("42", "direct", (key, value) -> origin.put(key, value));
            products.put("43", "direct", (key, value) -> origin.put(key, value));
            assertThat(origin).containsEntry("43", "direct");
            try (Listening flusher =
                    redtier.writeBehind("products", String.class).flushWith(this::write)) {
                soon().until(() -> origin.get("42"), "direct"::equals);
                eventually()
                        .until(() -> redtier.writeBehind("products", String.class)
                                        .stats()
                                        .pending()
                                == 0);
            }
            assertThat(origin).containsEntry("42", "direct");
        }
    }

    private static Redtier followed(Path policies) throws IOException {
        Files.write(policies.resolve("policies.json"), PolicyDocuments.write(document(BEHIND)));
        Redtier redtier = Instances.patient().policyDirectory(policies).build();
        Instances.awaitConnected(redtier);
        return redtier;
    }

    private static void change(Redtier redtier, Path policies, PolicyDocument next, String text, String by)
            throws IOException {
        String json = new String(PolicyDocuments.write(next), StandardCharsets.UTF_8)
                .replaceFirst("\"revision\" *: *\"[^\"]*\" *,?", "");
        Files.writeString(policies.resolve("policies.json"), text.isEmpty() ? json : json.replace(text, by));
        eventually().until(redtier::generation, actual -> actual == 2);
    }

    /** After a minute, the previous location can also be forgotten. */
    private static ConditionFactory soon() {
        return await().atMost(Duration.ofSeconds(40));
    }
}
