package io.redtier.sidecar.cache;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.redtier.runtime.RedisUnavailableException;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class LeaseRequestsTest {
    private final AtomicLong now = new AtomicLong();
    private final LeaseRequests requests = new LeaseRequests(now::get);

    @Test
    void aTimeoutEndsOnlyTheRequestsThatHaveWaitedBehindIt() throws Exception {
        RedisUnavailableException timeout = new RedisUnavailableException("shop", "timed out", null);
        Callable<String> first = requests.queued("shop", () -> {
            throw timeout;
        });
        Callable<String> behind = requests.queued("shop", () -> "granted");
        Callable<String> elsewhere = requests.queued("other", () -> "granted");
        now.addAndGet(Duration.ofMillis(500).toNanos());
        Callable<String> recent = requests.queued("shop", () -> "granted");

        assertThatThrownBy(first::call).isSameAs(timeout);

        assertThatThrownBy(behind::call).isSameAs(timeout);
        assertThat(elsewhere.call()).isEqualTo("granted");
        assertThat(recent.call()).isEqualTo("granted");
    }
}
