package io.redtier.runtime.identity;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class KeyReadinessTest {
    private final KeyReadiness readiness = new KeyReadiness();

    @Test
    void waitsTwentySecondsFromTheFirstDocument() {
        readiness.documentLoaded(0);
        readiness.documentLoaded(SECONDS.toNanos(10));

        assertThat(readiness.isWaiting(true, SECONDS.toNanos(19))).isTrue();
        assertThat(readiness.isWaiting(true, SECONDS.toNanos(20))).isFalse();
    }

    @Test
    void aReadyInstanceStaysReady() {
        readiness.documentLoaded(0);

        assertThat(readiness.isWaiting(false, 1)).isFalse();
        assertThat(readiness.isWaiting(true, 2)).isFalse();
    }
}
