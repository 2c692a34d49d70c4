package io.redtier.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class VerificationTest {

    @Test
    @Timeout(value = 30, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void failsWhenASnapshotIsNeverRequested() {
        Verification verification = new Verification(2, Duration.ofMillis(10));
        verification.requested(0);
        verification.loaded(0, 7);

        assertThat(verification.awaitKeys(0)).isEqualTo(7);
        assertThatThrownBy(() -> verification.awaitKeys(1)).hasMessageContaining("did not request shard 1");
    }

    @Test
    @Timeout(value = 30, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void failsWhenASnapshotIsDownloadedRepeatedly() {
        Verification verification = new Verification(1, Duration.ofHours(1));
        IntStream.range(0, 6).forEach(attempt -> verification.requested(0));

        assertThatThrownBy(() -> verification.awaitKeys(0)).hasMessageContaining("downloaded shard 0 5 times");
    }

    @Test
    void loadingMayTakeLongerThanThePatience() {
        Verification verification = new Verification(1, Duration.ofMillis(10));
        verification.requested(0);
        CompletableFuture.delayedExecutor(200, TimeUnit.MILLISECONDS).execute(() -> verification.loaded(0, 7));

        assertThat(verification.awaitKeys(0)).isEqualTo(7);
    }
}
