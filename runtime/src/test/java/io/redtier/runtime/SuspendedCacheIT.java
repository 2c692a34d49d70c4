package io.redtier.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.runtime.Lookup.Source;
import io.redtier.runtime.testing.Instances;
import io.redtier.runtime.testing.OneRedis;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** An instance whose document suspends a cache, beside one with the previous document. */
@Timeout(180)
class SuspendedCacheIT {
    private static final String SUSPENDED = "\"ttl\": \"1h\", \"suspended\": true";

    @RegisterExtension
    static final OneRedis REDIS = new OneRedis();

    private final AtomicInteger origin = new AtomicInteger();

    private int load(String key) {
        return origin.incrementAndGet();
    }

    @Test
    void readsAreLoadedAndChangesStillRemoveWhatOthersHaveCached() {
        try (Redtier suspended = Instances.withProducts(REDIS.server(), SUSPENDED);
                Redtier other = Instances.withProducts(REDIS.server(), "\"ttl\": \"1h\"")) {
            Cache<Integer> off = suspended.cache("products", Integer.class);
            Cache<Integer> on = other.cache("products", Integer.class);
            assertThat(on.get("42", this::load).value()).isEqualTo(1);
            assertThat(on.get("42", this::load).value()).isEqualTo(1);

            assertThat(off.get("42", this::load)).isEqualTo(new Lookup<>(2, Source.BYPASS));
            assertThat(off.get("42", this::load)).isEqualTo(new Lookup<>(3, Source.BYPASS));
            assertThat(off.getAll(List.of("42"), keys -> Map.of("42", load("42"))))
                    .containsEntry("42", new Lookup<>(4, Source.BYPASS));
            assertThat(on.get("42", this::load).value())
                    .as("nothing was stored")
                    .isEqualTo(1);

            off.put("42", 9, (key, value) -> origin.set(value));
            assertThat(on.get("42", this::load).value()).isEqualTo(10);
            assertThat(off.put("42", 0)).as("it is not stored").isFalse();
            assertThat(on.get("42", this::load).value()).isEqualTo(11);
            assertThat(off.invalidate("42")).isTrue();
            assertThat(on.get("42", this::load).value()).isEqualTo(12);
        }
    }

    @Test
    void otherDataOfThePolicyStaysWithinReach() {
        try (Redtier suspended = Instances.withProducts(REDIS.server(), SUSPENDED)) {
            assertThat(suspended.redis("catalog").counter("visits").add(2)).isEqualTo(2);
            assertThat(suspended.cache("products", Integer.class).explain("42").toString())
                    .contains("suspended, so every read loads it");
        }
    }
}
