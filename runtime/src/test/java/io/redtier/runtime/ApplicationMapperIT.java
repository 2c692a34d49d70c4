package io.redtier.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.redtier.runtime.testing.Instances;
import io.redtier.runtime.testing.OneRedis;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import tools.jackson.databind.PropertyNamingStrategies;
import tools.jackson.databind.json.JsonMapper;

/** An instance with an explicit mapper stands for 1.2.0, which writes and reads everything with that mapper. */
@Timeout(60)
class ApplicationMapperIT {
    @RegisterExtension
    static final OneRedis REDIS = new OneRedis();

    record Order(String orderId, Instant dueAt) {}

    interface Command {}

    record Ship(String id) implements Command {}

    record Batch(Command command) {}

    private static final Order ORDER = new Order("A", Instant.ofEpochSecond(5));

    private static Redtier.Builder builder() {
        return Instances.patient()
                .applicationMapper(() -> JsonMapper.builder()
                        .propertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE)
                        .build())
                .declaredPolicies(Map.of(
                        "redtier.redis.address", REDIS.server().address(),
                        "redtier.queues.jobs.workers", "1",
                        "redtier.queues.other.workers", "1",
                        "redtier.caches.values.ttl", "1h",
                        "redtier.caches.changes.ttl", "1h",
                        "redtier.caches.changes.strategy", "write-behind"));
    }

    private static Redtier.Builder earlier() {
        return builder().objectMapper(new ObjectMapper().findAndRegisterModules());
    }

    /** Returns the stored JSON of the job. */
    private static String assertReads(Redtier writer, Redtier reader, String key) {
        Instances.awaitConnected(writer);
        Instances.awaitConnected(reader);
        for (String cache : List.of("values", "changes")) {
            writer.cache(cache, Order.class).put(key, ORDER);
            assertThat(reader.cache(cache, Order.class)
                            .get(key, missing -> null)
                            .value())
                    .isEqualTo(ORDER);
        }
        String id = writer.queue("jobs", Order.class).add(ORDER).id();
        assertThat(reader.queue("jobs", Order.class).job(id).orElseThrow().payload())
                .isEqualTo(ORDER);
        return reader.queue("jobs", RawJson.class)
                .job(id)
                .orElseThrow()
                .payload()
                .toString();
    }

    @Test
    void sharesJobsChangesAndValuesWithEarlierVersions() {
        try (Redtier earlier = earlier().build();
                Redtier current = builder().build()) {
            assertThat(List.of(assertReads(earlier, current, "1"), assertReads(current, earlier, "2")))
                    .containsOnly("{\"orderId\":\"A\",\"dueAt\":5.000000000}");
        }
    }

    @Test
    void theOptInChangesTheJsonUnlessTheMapperIsExplicit() {
        try (Redtier explicit = earlier().writeWithApplicationMapper(true).build();
                Redtier current = builder().build();
                Redtier optedIn = builder().writeWithApplicationMapper(true).build()) {
            assertThat(assertReads(optedIn, current, "1"))
                    .isEqualTo("{\"order_id\":\"A\",\"due_at\":\"1970-01-01T00:00:05Z\"}");
            assertThat(assertReads(explicit, optedIn, "2")).contains("orderId");
        }
    }

    @Test
    void rejectsAJobOnlyWhileTheWorkersOfThisProcessCannotReadIt() {
        Batch batch = new Batch(new Ship("7"));
        try (Redtier redtier = builder().build()) {
            Queue<Batch> batches = redtier.queue("jobs", Batch.class);
            try (Workers unused = redtier.queue("jobs", Batch.class).work(job -> {})) {
                assertThatThrownBy(() -> batches.add(batch))
                        .hasMessageContainingAll("Batch.command", "cannot be read back");
                assertThatThrownBy(() -> redtier.queue("jobs", Order.class).add(ORDER))
                        .hasMessageContaining("cannot be read by this process's workers");
                assertThat(redtier.queue("other", Batch.class).add(batch).isNew())
                        .isTrue();
                try (Workers unusedRaw = redtier.queue("jobs", RawJson.class).work(job -> {})) {
                    assertThat(batches.add(batch).isNew()).isTrue();
                }
            }
            assertThat(batches.add(batch).isNew()).isTrue();
        }
    }
}
