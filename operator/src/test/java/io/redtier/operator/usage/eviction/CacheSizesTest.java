package io.redtier.operator.usage.eviction;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.operator.usage.eviction.CacheSizes.Size;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class CacheSizesTest {

    private static final EvictableCache PAGES = FixedScope.cache("pages");
    private static final EvictableCache SESSIONS = FixedScope.cache("sessions");

    @Test
    void bytesMakeACacheSmallAndItsKeysDiluteAScan() {
        CacheSizes sizes = new CacheSizes(Map.of(PAGES, new Size(50, 9000), SESSIONS, new Size(900, 1000)), 1000);

        assertThat(sizes.small()).containsOnly(SESSIONS);
        assertThat(sizes.dilution()).isEqualTo(10);
    }

    @Test
    void manyEqualCachesKeepFourFifthsOfTheirBytesEvictable() {
        assertThat(equalCaches(1).small()).isEmpty();
        assertThat(equalCaches(4).small()).isEmpty();
        assertThat(equalCaches(52).small()).hasSize(10);
    }

    private static CacheSizes equalCaches(int count) {
        return new CacheSizes(
                IntStream.range(0, count)
                        .boxed()
                        .collect(Collectors.toMap(i -> FixedScope.cache("cache" + i), i -> new Size(10, 1000))),
                10L * count);
    }
}
