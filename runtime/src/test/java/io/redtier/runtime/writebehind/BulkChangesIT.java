package io.redtier.runtime.writebehind;

import static io.redtier.runtime.testing.Documents.products;
import static io.redtier.runtime.testing.Documents.standalone;
import static io.redtier.runtime.testing.Documents.writeBehind;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.redtier.runtime.Cache;
import io.redtier.runtime.Redtier;
import io.redtier.runtime.WriteBehindFullException;
import io.redtier.runtime.testing.Instances;
import io.redtier.runtime.testing.OneRedis;
import io.redtier.runtime.testing.ReplyLoss;
import io.redtier.runtime.testing.RoundTrips;
import java.io.IOException;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The bulk calls of a write-behind cache. */
@Timeout(300)
class BulkChangesIT {
    private static final List<String> KEYS =
            IntStream.range(0, 1_000).mapToObj(i -> "k" + i).toList();

    @RegisterExtension
    static final OneRedis REDIS = new OneRedis();

    private static Redtier start(String address, long maxPending) {
        Redtier redtier = Instances.patient()
                .document(products(standalone(address), writeBehind(maxPending)))
                .build();
        Instances.awaitConnected(redtier);
        return redtier;
    }

    private static Map<String, String> values(Collection<String> keys, String prefix) {
        Map<String, String> values = new LinkedHashMap<>();
        keys.forEach(key -> values.put(key, prefix + key));
        return values;
    }

    private static Map<String, String> read(Cache<String> cache, Collection<String> keys) {
        Map<String, String> values = new LinkedHashMap<>();
        cache.getAll(keys, missing -> values(missing, "origin "))
                .forEach((key, found) -> values.put(key, found.value()));
        return values;
    }

    private static long pending(Redtier redtier) {
        return redtier.writeBehind("products", String.class).stats().pending();
    }

    @Test
    void changesAreRecordedAndFoundWithOneCallPerPartition() throws IOException {
        try (Redtier redtier = start(REDIS.server().address(), 100_000)) {
            Cache<String> cache = redtier.cache("products", String.class);
            Map<String, String> changes = values(KEYS.subList(0, 900), "new ");
            Map<String, String> expected = values(KEYS, "origin ");
            assertThat(read(cache, KEYS)).isEqualTo(expected);
            cache.invalidateAll(KEYS.subList(900, 1_000));
            expected.putAll(changes);

            // A call is sent twice if Redis does not know its script yet.
            assertThat(RoundTrips.during(REDIS.server(), ":changes", () -> cache.putAll(changes)))
                    .hasSizeBetween(Partition.COUNT, 2 * Partition.COUNT);
            assertThat(RoundTrips.during(REDIS.server(), ":changes", () -> assertThat(read(cache, KEYS))
                            .isEqualTo(expected)))
                    .hasSizeBetween(Partition.COUNT, 2 * Partition.COUNT);
            assertThat(RoundTrips.during(REDIS.server(), ":changes", () -> cache.invalidateAll(KEYS)))
                    .isEmpty();
            assertThat(pending(redtier)).isEqualTo(900);
        }
    }

    @Test
    void changesThatExceedOneReadAreAllFound() {
        try (Redtier redtier = Instances.patient()
                .declaredPolicies(Map.of(
                        "redtier.redis.address", REDIS.server().address(),
                        "redtier.caches.products.ttl", "1h",
                        "redtier.caches.products.strategy", "write-behind"))
                .build()) {
            Instances.awaitConnected(redtier);
            Cache<String> cache = redtier.cache("products", String.class);
            Map<String, String> changes = values(KEYS.subList(0, 40), "x".repeat(200_000));
            changes.put("large", "y".repeat(600_000));

            cache.putAll(changes);

            assertThat(read(cache, changes.keySet()).equals(changes)).isTrue();
        }
    }

    @Test
    void atMaxPendingTheFirstChangesOfEachPartitionAreRecordedAndVisible() {
        try (Redtier redtier = start(REDIS.server().address(), 10 * Partition.COUNT)) {
            Cache<String> cache = redtier.cache("products", String.class);
            Map<String, String> expected = read(cache, KEYS);
            for (int number : IntStream.range(0, Partition.COUNT).toArray()) {
                expected.putAll(values(
                        KEYS.stream()
                                .filter(key -> Partition.numberOf(key) == number)
                                .limit(10)
                                .toList(),
                        "new "));
            }

            assertThatThrownBy(() -> cache.putAll(values(KEYS, "new "))).isInstanceOf(WriteBehindFullException.class);

            assertThat(pending(redtier)).isEqualTo(10 * Partition.COUNT);
            assertThat(read(cache, KEYS)).isEqualTo(expected);
        }
    }

    @Test
    void nothingIsRecordedIfOneValueIsTooLarge() {
        try (Redtier redtier = start(REDIS.server().address(), 100_000)) {
            Map<String, String> changes = values(KEYS, "new ");
            changes.put("large", "x".repeat(2 << 20));

            assertThatThrownBy(() -> redtier.cache("products", String.class).putAll(changes))
                    .hasMessageContaining("storage.maxValueSize");
            assertThat(pending(redtier)).isZero();
        }
    }

    @Test
    void changesAreRecordedOnceIfTheirReplyIsLost() throws IOException {
        try (ReplyLoss proxy = new ReplyLoss(REDIS.server(), ":appended");
                Redtier redtier = start(proxy.address(), 100_000)) {
            Cache<String> cache = redtier.cache("products", String.class);
            cache.put("first", "loads the script");
            proxy.loseEvery(3);

            for (int i = 0; i < 3; i++) {
                cache.putAll(values(KEYS.subList(0, 20), "new "));
            }

            assertThat(proxy.lost()).isPositive();
            assertThat(pending(redtier)).isEqualTo(61);
        }
    }
}
