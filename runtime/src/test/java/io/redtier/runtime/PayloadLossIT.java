package io.redtier.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.redtier.runtime.testing.Instances;
import io.redtier.runtime.testing.OneRedis;
import java.time.ZonedDateTime;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A job or a write-behind change arrives as it was added, or is rejected. */
@Timeout(60)
class PayloadLossIT {
    @RegisterExtension
    static final OneRedis REDIS = new OneRedis();

    static class Payment {
        public long cents = 500;
    }

    static class Refund extends Payment {
        public String reason = "broken";
    }

    record Webhook(ZonedDateTime at, JsonNode body) {}

    private static Redtier.Builder builder() {
        return Instances.patient()
                .declaredPolicies(Map.of(
                        "redtier.redis.address", REDIS.server().address(),
                        "redtier.queues.jobs.max-attempts", "1",
                        "redtier.caches.changes.ttl", "1h",
                        "redtier.caches.changes.strategy", "write-behind",
                        "redtier.caches.changes.write-behind.flush-interval", "100ms"));
    }

    @Test
    void zonesAndJackson3TreesArrive() throws InterruptedException {
        Webhook webhook = new Webhook(
                ZonedDateTime.parse("2027-03-01T09:00+09:00[Asia/Tokyo]"),
                JsonMapper.shared().readTree("{\"amount\":5}"));
        BlockingQueue<Webhook> received = new LinkedBlockingQueue<>();
        try (Redtier redtier = builder().build()) {
            redtier.queue("jobs", Webhook.class).add(webhook);
            redtier.cache("changes", Webhook.class).put("7", webhook);
            redtier.queue("jobs", Webhook.class).work(job -> received.add(job.payload()));
            redtier.writeBehind("changes", Webhook.class)
                    .flushWith(batch -> batch.changes().forEach(change -> received.add(change.value())));

            assertThat(received.take()).isEqualTo(webhook);
            assertThat(received.take()).isEqualTo(webhook);
        }
    }

    @Test
    void aSubclassIsRejectedUnlessLossesAreAllowed() {
        try (Redtier strict = builder().build();
                Redtier lossy = builder().allowLossyPayloads(true).build()) {
            assertThatThrownBy(() -> strict.queue("jobs", Payment.class).add(new Refund()))
                    .isInstanceOf(IllegalArgumentException.class);
            assertThatThrownBy(() -> strict.cache("changes", Payment.class).put("7", new Refund()))
                    .isInstanceOf(IllegalArgumentException.class);

            lossy.queue("jobs", Payment.class).add(new Refund());
            lossy.cache("changes", Payment.class).put("8", new Refund());
            assertThat(strict.queue("jobs", Payment.class).stats().waiting()).isEqualTo(1);
            assertThat(strict.writeBehind("changes", Payment.class).stats().pending())
                    .isEqualTo(1);
        }
    }
}
