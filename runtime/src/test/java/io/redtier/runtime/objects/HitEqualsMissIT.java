package io.redtier.runtime.objects;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.runtime.Lookup;
import io.redtier.runtime.testing.OneRedis;
import io.redtier.testredis.Tier;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The rule of the Spring and Quarkus caches, as a property of seeded random keys, values and operations on two instances: a
 * read gives what was last stored for an equal key, or it misses.
 */
class HitEqualsMissIT {
    private static final long SEED = Long.getLong("seed", 20_261_226);
    private static final int ROUNDS = Tier.isFull() ? 500 : 100;

    @RegisterExtension
    static final OneRedis REDIS = new OneRedis();

    @ParameterizedTest
    @ValueSource(
            strings = {
                Instance.PLAIN,
                Instance.HASH,
                Instance.PLAIN + ", \"storage\": {\"compressAbove\": \"16\"}",
                Instance.PLAIN + ", \"storage\": {\"format\": \"Hash\", \"compressAbove\": \"16\"}"
            })
    void aReadGivesTheStoredValueOrMisses(String policy) {
        Random random = new Random(SEED + policy.length());
        try (Instance one = Instance.start(REDIS.server(), policy, Instance.SIGNING_KEY);
                Instance other = Instance.start(REDIS.server(), policy, Instance.SIGNING_KEY)) {
            // Begins a generation, so that entries are stamped and those of other runs are gone.
            one.cache(Object.class).clear();
            Map<Object, Object> model = new HashMap<>();
            for (int round = 0; round < ROUNDS; round++) {
                Instance writer = random.nextBoolean() ? one : other;
                Object key = Values.key(random, 2);
                Object value = Values.value(random, 3);
                String where = "seed " + SEED + ", round " + round;
                Class<?> declared = random.nextBoolean() || value instanceof Enum ? Object.class : value.getClass();

                assertStoredOrMiss(writer.cache(Object.class).find(key), model, key, where);
                if (random.nextBoolean()) {
                    writer.cache(declared).preparePut(key, value).run();
                } else {
                    one.cache(Object.class).evict(key);
                    assertThat(writer.cache(declared).get(key, () -> value))
                            .as(where)
                            .isSameAs(value);
                }
                model.put(key, value);

                Lookup<Object> hit = (writer.equals(one) ? other : one)
                        .cache(declared == Object.class ? value.getClass() : declared)
                        .find(key);
                assertThat(writer.cache(declared).find(key))
                        .as("%s: a hit for %s", where, value)
                        .isNotNull();
                assertStoredOrMiss(hit, model, key, where);
                assertStoredOrMiss(writer.cache(declared).find(key), model, key, where);
                Lookup<Object> asProduct = other.cache(Values.Product.class).find(key);
                assertThat(asProduct != null)
                        .as("%s: a hit as another type", where)
                        .isEqualTo(value instanceof Values.Product);
            }
            assertThat(one.calls("unstorable") + one.calls("unstable_key")).isZero();
        }
    }

    private static void assertStoredOrMiss(Lookup<Object> found, Map<Object, Object> model, Object key, String where) {
        if (found != null) {
            assertThat(model)
                    .as("%s: a hit for a key that was never stored", where)
                    .containsKey(key);
            assertThat(Canonical.of(found.value())).as(where).isEqualTo(Canonical.of(model.get(key)));
        }
    }
}
