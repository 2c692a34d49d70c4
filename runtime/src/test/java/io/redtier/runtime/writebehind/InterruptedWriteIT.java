package io.redtier.runtime.writebehind;

import static io.redtier.runtime.testing.Documents.products;
import static io.redtier.runtime.testing.Documents.standalone;
import static io.redtier.runtime.testing.Documents.writeBehind;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.redtier.runtime.Cache;
import io.redtier.runtime.Redtier;
import io.redtier.runtime.Time;
import io.redtier.runtime.context.AppContext;
import io.redtier.runtime.policy.PolicyStore;
import io.redtier.runtime.policy.RecentCounts;
import io.redtier.runtime.redis.ScheduledCalls;
import io.redtier.runtime.redis.settings.ConnectionSettings;
import io.redtier.runtime.testing.Instances;
import io.redtier.runtime.testing.OneRedis;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import redis.clients.jedis.Jedis;

@Timeout(60)
class InterruptedWriteIT {
    private static final int PARTITION = Partition.numberOf("42");
    private static final String BASE = "catalog:behind:{products/" + PARTITION + "}";

    @RegisterExtension
    static final OneRedis REDIS = new OneRedis();

    /** What {@link Flusher#close} does to a write that takes too long. */
    @Test
    void givesThePartitionBackAtOnceAndCountsAsNoFailure() throws Exception {
        var document = products(standalone(REDIS.server().address()), writeBehind(1000));
        SimpleMeterRegistry meters = new SimpleMeterRegistry();
        ScheduledExecutorService renewals = Executors.newSingleThreadScheduledExecutor();
        CountDownLatch closed = new CountDownLatch(1);
        CountDownLatch writing = new CountDownLatch(1);
        try (Redtier redtier = Instances.patient().document(document).build();
                PolicyStore policies = new PolicyStore(
                        new ConnectionSettings(Path.of("none"), Duration.ofSeconds(10), 2, true),
                        meters,
                        "test",
                        new RecentCounts(meters, System::nanoTime));
                Jedis redis = REDIS.server().connect()) {
            policies.offer("the test", document);
            Cache<String> products = redtier.cache("products", String.class);
            products.put("42", "lamp");
            ObjectMapper json = new ObjectMapper();
            PendingWrites<String> pendingWrites = new PendingWrites<>(
                    "products", json, json.constructType(String.class), policies, new PreviousWriteLocations());
            BatchRound<String> round = new BatchRound<>(
                    "me",
                    pendingWrites,
                    products,
                    batch -> {
                        writing.countDown();
                        new CountDownLatch(1).await();
                    },
                    new AtomicLong(),
                    () -> closed.getCount() == 0,
                    meters,
                    AppContext.plain());
            Thread thread = new Thread(new PartitionFlusher<>(
                    PARTITION, pendingWrites, round, new ScheduledCalls(Time.system(), renewals), closed, () -> {}));
            thread.start();
            assertThat(writing.await(30, TimeUnit.SECONDS)).isTrue();
            assertThat(redis.get(BASE + ":owner")).isEqualTo("me");
            closed.countDown();
            thread.interrupt();
            // Later, the lease would also have expired.
            await("it ends").atMost(Duration.ofSeconds(10)).until(() -> !thread.isAlive());
            assertThat(redis.exists(BASE + ":owner")).isFalse();
            assertThat(redis.exists(BASE + ":failures")).isFalse();
            assertThat(redis.xlen(BASE + ":changes")).isEqualTo(1);
        } finally {
            renewals.shutdownNow();
        }
    }
}
