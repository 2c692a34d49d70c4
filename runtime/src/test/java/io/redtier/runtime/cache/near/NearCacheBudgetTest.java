package io.redtier.runtime.cache.near;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.runtime.RawJson;
import io.redtier.runtime.cache.format.EntryMetadata;
import io.redtier.runtime.cache.format.ValueCodec.Decoded;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class NearCacheBudgetTest {
    private static final Duration HOUR = Duration.ofHours(1);
    private static final RawJson VALUE = RawJson.parse('"' + "x".repeat(99_000) + '"');

    private final NearCacheBudget budget = new NearCacheBudget();
    private final NearCache<RawJson> products = near();
    private final NearCache<RawJson> users = near();

    private NearCache<RawJson> near() {
        NearCache<RawJson> near = new NearCache<>(10_000, HOUR, Duration.ZERO, () -> 0, key -> {}, budget);
        budget.limitTo(1_000_000);
        budget.join(near);
        near.enable();
        return near;
    }

    /** Reads 30 values twice, and returns how many are kept. */
    private static long fill(NearCache<RawJson> near) {
        IntStream.range(0, 60)
                .mapToObj(i -> "k" + i % 30)
                .forEach(key -> near.put(key, near.mark(key), new Decoded<>(VALUE, new EntryMetadata(7, 0, 0)), HOUR));
        return kept(near);
    }

    private static long kept(NearCache<RawJson> near) {
        return IntStream.range(0, 30)
                .filter(i -> near.fresh("k" + i, 7) != null)
                .count();
    }

    @Test
    void oneCacheUsesTheWholeBudgetUntilAnotherNeedsItsShare() {
        assertThat(fill(products)).isEqualTo(10);

        assertThat(fill(users)).isEqualTo(5);
        assertThat(kept(products)).isEqualTo(5);
    }

    @Test
    void aCacheThatLeavesFreesItsMemory() {
        fill(products);

        budget.leave(products);

        assertThat(fill(users)).isEqualTo(10);
    }
}
