package io.redtier.operator.usage.eviction;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.operator.usage.KeyOwners;
import io.redtier.operator.usage.Owner;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ValueKeysTest {

    private static final String HASH = "0123456789abcdef0123456789abcdef";

    private final ValueKeys keys = new FixedScope("pages", "lock", "queue", "behind").keys();

    @ParameterizedTest
    @ValueSource(
            strings = {
                "pages:{1}",
                "pages:{a}b}",
                "pages:{R01234567:host/a#v" + HASH + "}",
                "pages:{#" + HASH + "}",
                "pages:{#" + HASH + "#" + HASH + "#v" + HASH + "}",
                "lock:{1}",
                "queue:{1}"
            })
    void recognizesValuesAndResponses(String key) {
        assertThat(keys.cacheOf(("shop:" + key).getBytes(ISO_8859_1))).isPresent();
        assertThat(ValueKeys.mayBeVersion("shop:" + key)).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"#/a", "##" + HASH, "#*"})
    void recognizesPathVersions(String key) {
        assertThat(ValueKeys.mayBeVersion("shop:pages:{" + key + "}")).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "pages:{1}:lease",
                "pages:generation",
                "pages:warm-up",
                "pages:nested:{1}",
                "@copy:{shop:pages:generation}",
                "@tags",
                "undeclared:{1}",
                "lock:payment:{1}",
                "lock:{0}:floor1",
                "queue:{mail}:job:{1}",
                "behind:{pages/1}:changes"
            })
    void keepsAllOtherKeys(String key) {
        assertThat(keys.cacheOf(("shop:" + key).getBytes(ISO_8859_1))).isEmpty();
    }

    @Test
    void keepsKeysThatTheSamplerAttributesToAnotherOwner() {
        EvictableCache cache = FixedScope.cache("queue");
        KeyOwners owners = KeyOwners.of(Map.of(
                cache.stem(),
                cache.owner(),
                "shop:queue:{mail}",
                new Owner(FixedScope.POLICY, Owner.Part.Queue, "mail")));

        assertThat(new ValueKeys(owners, List.of(cache)).cacheOf("shop:queue:{mail}".getBytes(ISO_8859_1)))
                .isEmpty();
    }
}
