package io.redtier.runtime.lock;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class TickRetriesTest {
    private final TickRetries retries = new TickRetries(Duration.ofSeconds(15));

    @Test
    void retriesOnlyAtTheStartOfEachOutage() {
        assertThat(Stream.of(0, 14, 15, 60, 120).map(this::retriesAt)).containsExactly(true, true, false, false, false);
        retries.recordSuccess();
        assertThat(Stream.of(130, 150, 3600).map(this::retriesAt)).containsExactly(true, false, true);
    }

    private boolean retriesAt(int second) {
        return retries.recordFailure(SECONDS.toNanos(second));
    }
}
