package io.redtier.runtime.cache.near;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.runtime.cache.format.EntryMetadata;
import io.redtier.runtime.cache.format.ValueCodec.Decoded;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class NearCacheTest {
    private static final Duration HOUR = Duration.ofHours(1);
    private static final Decoded<String> LAMP = new Decoded<>("lamp", new EntryMetadata(7, 0, 0));

    private final AtomicLong nanos = new AtomicLong();
    private final NearCache<String> near = near(Duration.ZERO);

    private NearCache<String> near(Duration staleFor) {
        return new NearCache<>(100, Duration.ofSeconds(30), staleFor, nanos::get, key -> {}, new NearCacheBudget());
    }

    private void pass(Duration time) {
        nanos.addAndGet(time.toNanos());
    }

    @Test
    void servesWhatWasReadUntilItsTtlEnds() {
        near.enable();
        near.put("42", near.mark("42"), LAMP, HOUR);
        pass(Duration.ofSeconds(29));
        assertThat(requireNonNull(near.fresh("42", 7)).hit().value()).isEqualTo("lamp");
        pass(Duration.ofSeconds(2));
        assertThat(near.fresh("42", 7)).isNull();
        assertThat(near.stale("42", 7)).isNull();
    }

    @Test
    void aHitReadsTheClockOnce() {
        AtomicLong reads = new AtomicLong();
        NearCache<String> counting =
                new NearCache<>(100, HOUR, Duration.ZERO, reads::incrementAndGet, key -> {}, new NearCacheBudget());
        counting.enable();
        counting.put("42", counting.mark("42"), LAMP, HOUR);
        long before = reads.get();

        assertThat(counting.fresh("42", 7)).isNotNull();
        assertThat(reads).hasValue(before + 1);
    }

    @Test
    void aValueExpiresOnTimeAndAReadFreesItsMemory() {
        near.enable();
        pass(Duration.ofMillis(50));
        near.put("42", near.mark("42"), LAMP, HOUR);

        pass(Duration.ofSeconds(30).minusNanos(1));
        assertThat(near.fresh("42", 7)).isNotNull();
        pass(Duration.ofNanos(1));
        assertThat(near.fresh("42", 7)).isNull();
        pass(Duration.ofSeconds(1));
        assertThat(near.fresh("42", 7)).isNull();
        assertThat(near.bytes()).isZero();
    }

    @Test
    void keepsWhatIsStaleForWhenRedisIsUnavailable() {
        NearCache<String> keeping = near(Duration.ofMinutes(10));
        keeping.enable();
        keeping.put("42", keeping.mark("42"), LAMP, HOUR);
        pass(Duration.ofSeconds(31));
        assertThat(keeping.fresh("42", 0)).isNull();
        assertThat(requireNonNull(keeping.stale("42", 0)).hit().value()).isEqualTo("lamp");
        pass(Duration.ofMinutes(10));
        assertThat(keeping.stale("42", 0)).isNull();
    }

    @Test
    void aReadThatAChangeOvertookIsNotTakenIn() {
        near.enable();
        NearCache.Mark mark = near.mark("42");
        near.invalidate("42");
        near.put("42", mark, LAMP, HOUR);
        assertThat(near.fresh("42", 0)).isNull();
    }

    @Test
    void nothingIsTrustedThatMayHaveMissedAChange() {
        near.put("42", near.mark("42"), LAMP, HOUR);
        assertThat(near.stale("42", 0)).as("read before the subscription stood").isNull();

        near.enable();
        near.put("42", near.mark("42"), LAMP, HOUR);
        NearCache.Mark mark = near.mark("43");
        near.disable();
        assertThat(near.fresh("42", 0)).isNull();
        assertThat(near.stale("42", 0)).isNotNull();
        near.enable();
        near.put("43", mark, LAMP, HOUR);
        assertThat(near.fresh("42", 0)).as("from before the gap").isNull();
        assertThat(near.fresh("43", 0)).as("read before the gap").isNull();
    }

    @Test
    void whatIsOfAnEarlierGenerationIsNotServed() {
        near.enable();
        near.put("42", near.mark("42"), LAMP, HOUR);
        assertThat(near.fresh("42", 8)).isNull();
        assertThat(near.stale("42", 8)).isNull();
    }

    @Test
    void nothingOutlivesWhatRedisHolds() {
        NearCache<String> keeping = near(Duration.ofMinutes(10));
        keeping.enable();
        keeping.put("42", keeping.mark("42"), LAMP, Duration.ofSeconds(10));
        keeping.put("43", keeping.mark("43"), LAMP, Duration.ZERO);
        assertThat(keeping.fresh("43", 0)).isNull();
        pass(Duration.ofSeconds(9));
        assertThat(keeping.fresh("42", 0)).isNotNull();
        // As a read that a change overtook: it prolongs nothing.
        keeping.put("42", new NearCache.Mark(-1, -1), LAMP, HOUR);
        pass(Duration.ofSeconds(2));
        assertThat(keeping.fresh("42", 0)).isNull();
        assertThat(keeping.stale("42", 0)).isNull();
    }
}
