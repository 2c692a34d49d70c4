package io.redtier.testredis;

import static io.redtier.testredis.Waits.eventually;
import static io.redtier.testredis.Waits.throughout;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class WaitsTest {

    private final AtomicInteger checks = new AtomicInteger();

    @Test
    void aFailedWaitShowsTheStateAndTheLastValue() {
        assertThatThrownBy(() -> eventually("the phase is Ready")
                        .atMost(Duration.ofSeconds(2))
                        .pollInSameThread()
                        .until(() -> "Degraded", "Ready"::equals))
                .hasMessageContainingAll("the phase is Ready", "Degraded");
    }

    @Test
    void aWindowFailsAtAViolationThatWouldPass() {
        assertThatThrownBy(
                        () -> throughout(Duration.ofMinutes(1), checks::get, () -> assertThat(checks.incrementAndGet())
                                .isNotEqualTo(2)))
                .isInstanceOf(AssertionError.class);
        assertThat(checks).hasValue(2);
    }

    @Test
    void aWindowStaysOpenUntilWorkHasHappened() {
        throughout(Duration.ZERO, () -> 7 + checks.get() / 4, checks::incrementAndGet);

        assertThat(checks).hasValue(5);
    }

    @Test
    void workDoesNotShortenAWindow() {
        long start = System.nanoTime();

        throughout(Duration.ofMillis(600), checks::get, checks::incrementAndGet);

        assertThat(Duration.ofNanos(System.nanoTime() - start)).isGreaterThanOrEqualTo(Duration.ofMillis(600));
    }
}
