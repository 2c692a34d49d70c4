package io.redtier.runtime.writebehind;

import static io.redtier.runtime.testing.Instances.withProducts;
import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.redtier.runtime.Cache;
import io.redtier.runtime.Listening;
import io.redtier.runtime.Redtier;
import io.redtier.runtime.WriteBehind;
import io.redtier.runtime.WriteBehind.DeadChange;
import io.redtier.runtime.contract.KeySchema;
import io.redtier.runtime.testing.FirstFormatPartition;
import io.redtier.runtime.testing.OneRedis;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import redis.clients.jedis.Jedis;

/** Flushers finish the pending changes and dead letters that version 0.1.0 has left. */
@Timeout(120)
class OldFormatChangesIT {
    @RegisterExtension
    static final OneRedis REDIS = new OneRedis();

    private final Jedis redis = REDIS.server().connect();
    private final List<String> written = new CopyOnWriteArrayList<>();
    private Redtier redtier;
    private Cache<Integer> products;
    private WriteBehind<Integer> changes;

    @BeforeEach
    void start() {
        redtier = withProducts(REDIS.server(), """
                "ttl": "1h", "strategy": "WriteBehind", "writeBehind": {"flushInterval": "100ms"}""");
        products = redtier.cache("products", Integer.class);
        changes = redtier.writeBehind("products", Integer.class);
    }

    @AfterEach
    void close() {
        redtier.close();
        redis.close();
    }

    private FirstFormatPartition old(String key) {
        return new FirstFormatPartition(
                redis, KeySchema.writeBehindKey("catalog:", "products", Partition.numberOf(key)));
    }

    private void leaveFailedChange(String key, int value, int mostFailures) {
        FirstFormatPartition old = old(key);
        String id = old.append(key, value);
        old.take(100);
        assertThat(old.fail(key, List.of(id), mostFailures)).isEqualTo(mostFailures == 1);
        old.stop();
    }

    private void leaveDeadLetter(String key, int value) {
        leaveFailedChange(key, value, 1);
    }

    private boolean requeue(int value) {
        return changes.requeue(changes.dead(100).stream()
                .filter(letter -> letter.value() == value)
                .findFirst()
                .orElseThrow()
                .id());
    }

    private void flush() {
        try (Listening flusher = changes.flushWith(
                batch -> batch.changes().forEach(change -> written.add(change.key() + "=" + change.value())))) {
            eventually().until(() -> changes.stats().pending() == 0);
        }
    }

    @Test
    void theNewestChangeOfEachKeyIsServedAndWrittenOnce() {
        String id = old("written").append("written", 0);
        old("written").take(100);
        old("written").done("written", List.of(id));
        old("written").stop();
        old("replaced").append("replaced", 1);
        old("replaced").append("replaced", 2);
        leaveFailedChange("failed", 3, 5);
        leaveDeadLetter("requeued", 4);
        old("requeued").requeueNewest();
        old("overwritten").append("overwritten", 5);
        products.put("overwritten", 6);
        assertThat(products.get("replaced", key -> 0).value()).isEqualTo(2);

        flush();

        assertThat(written).containsExactlyInAnyOrder("replaced=2", "failed=3", "requeued=4", "overwritten=6");
        assertThat(redis.keys("catalog:behind:*:pending")).isEmpty();
    }

    @Test
    void theCachedValueOfAnUnsettledChangeIsRemoved() {
        redis.set("catalog:products:{7}", "1");
        old("7").append("7", 2);
        assertThat(redis.keys("catalog:behind:*:unsettled")).hasSize(1);

        flush();

        assertThat(written).containsExactly("7=2");
        assertThat(redis.exists("catalog:products:{7}")).isFalse();
        assertThat(redis.keys("catalog:behind:*:unsettled")).isEmpty();
    }

    @Test
    void onlyTheNewestDeadLetterOfAKeyIsWrittenWhenRequeued() {
        leaveDeadLetter("7", 1);
        leaveDeadLetter("7", 2);
        assertThat(changes.dead(100))
                .extracting(DeadChange::key, DeadChange::value, DeadChange::error)
                .containsExactlyInAnyOrder(
                        tuple("7", 1, FirstFormatPartition.ERROR), tuple("7", 2, FirstFormatPartition.ERROR));

        assertThat(requeue(2)).isTrue();
        assertThat(requeue(1)).isTrue();
        flush();

        assertThat(written).containsExactly("7=2");
        assertThat(changes.stats().dead()).isZero();
    }

    @Test
    void aDeadLetterIsNotWrittenOverAChangeThatWasPendingBehindIt() {
        leaveDeadLetter("7", 1);
        old("7").append("7", 2);
        flush();

        assertThat(requeue(1)).isTrue();
        flush();

        assertThat(written).containsExactly("7=2");
    }

    @Test
    void aDeadLetterIsNotWrittenOverALaterChange() {
        leaveDeadLetter("7", 1);
        products.put("7", 2);
        flush();

        assertThat(requeue(1)).isTrue();
        flush();

        assertThat(written).containsExactly("7=2");
    }
}
