package io.redtier.sidecar;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.runtime.recording.format.CacheEvent;
import io.redtier.runtime.recording.format.CacheEvent.Kind;
import io.redtier.runtime.recording.format.CacheSample;
import io.redtier.runtime.testing.Recorded;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;

/** What the response cache records for {@code kubectl redtier advise}. */
@Timeout(300)
class RecordedResponsesIT {
    @Test
    void recordsEachVariantByItsBodyAndSeesChangesOfItsPath(@TempDir Path directory) throws Exception {
        try (CachingWorld world =
                        new CachingWorld(directory, Map.of("pages", CachingWorld.cache("/**", "X-Language")));
                Jedis redis = world.redis.connect()) {
            AtomicReference<String> body = new AtomicReference<>("old");
            world.origin.answer("/page", request -> request.response()
                    .putHeader("Cache-Control", "max-age=600")
                    .putHeader("X-Request-Id", UUID.randomUUID().toString())
                    .end(body.get()));
            world.origin.answer("/private", "Cache-Control", "no-store");
            Recorded recorded =
                    Recorded.start(redis, world.document().workload(), "shop/hello", "hello:", Duration.ofMinutes(10));

            world.hit("/page?a", "X-Language", "en");
            redis.keys("hello:pages:{R*}").forEach(redis::del);
            world.hit("/page?a", "X-Language", "en");
            body.set("new");
            world.send("PUT", "/page");
            world.hit("/page?a", "X-Language", "en");
            world.isNotStored("/private");
            world.sidecar.close();

            eventually().until(() -> !recorded.uploads().isEmpty());
            CacheSample sample = recorded.uploads().get(0).caches().get(0);
            List<CacheEvent> loads = sample.events().stream()
                    .filter(event -> event.kind() == Kind.LOAD)
                    .toList();
            assertThat(loads)
                    .hasSize(3)
                    .extracting(CacheEvent::key)
                    .containsOnly(sample.events().get(0).key());
            assertThat(sample.events().get(0).kind()).isEqualTo(Kind.READ);
            assertThat(loads.get(1).value())
                    .extracting("digest", "version", "maxTtlMillis")
                    .containsExactly(
                            loads.get(0).value().digest(), loads.get(0).value().version(), 600_000);
            assertThat(loads.get(2).value().digest())
                    .isNotEqualTo(loads.get(1).value().digest());
            assertThat(loads.get(2).value().version())
                    .isNotEqualTo(loads.get(1).value().version());
            assertThat(sample.totals().get(sample.totals().size() - 1).uncached())
                    .isEqualTo(2);
        }
    }
}
