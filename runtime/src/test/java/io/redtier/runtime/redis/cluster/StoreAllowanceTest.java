package io.redtier.runtime.redis.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.runtime.redis.cluster.StoreAllowance.Action;
import io.redtier.runtime.redis.cluster.StoreAllowance.Ticket;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class StoreAllowanceTest {
    private static final long SECOND = 1_000_000_000;

    private final StoreAllowance allowance = new StoreAllowance();

    @Test
    void oneStoreChecksEarlyAndAllCheckBeyondTheAllowance() {
        Ticket first = allowance.take(1, 0);
        assertThat(first.action()).isEqualTo(Action.CHECK);
        allowance.checked(first, 100, 0);
        assertThat(Stream.of(70, 10, 20, 1, 1)
                        .map(bytes -> allowance.take(bytes, 0).action()))
                .containsExactly(Action.STORE, Action.CHECK, Action.STORE, Action.CHECK, Action.CHECK);
    }

    @Test
    void aRedisWithoutAReserveIsCheckedOnceASecond() {
        allowance.checked(allowance.take(1, 0), StoreAllowance.UNLIMITED, 0);
        assertThat(Stream.of(1L, SECOND, SECOND + 1)
                        .map(now -> allowance.take(1L << 40, now).action()))
                .containsExactly(Action.STORE, Action.CHECK, Action.STORE);
    }

    @Test
    void aRefusalOutlastsTheLateReplyToAnEarlierCheckButExpires() {
        Ticket earlier = allowance.take(1, 0);
        allowance.checked(allowance.take(1, 0), StoreAllowance.REACHED, 0);
        allowance.checked(earlier, 100, 0);
        assertThat(allowance.take(1, 1).action()).isEqualTo(Action.REFUSE);
        assertThat(allowance.take(1, SECOND / 50).action()).isEqualTo(Action.CHECK);
        assertThat(allowance.isReached(SECOND)).isTrue();
        assertThat(allowance.isReached(5 * SECOND)).isFalse();
    }
}
