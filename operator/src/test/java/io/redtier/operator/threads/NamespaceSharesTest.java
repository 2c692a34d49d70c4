package io.redtier.operator.threads;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.redtier.operator.threads.FairQueue.Lane;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class NamespaceSharesTest {

    private static final Lane LANE = new Lane("shop", FairQueue.MAIN);

    private final AtomicLong nanos = new AtomicLong();
    private final NamespaceShares shares = new NamespaceShares(2, nanos::get);
    private final List<String> woken = new ArrayList<>();

    private boolean reconcile(String name, String... arrivingMeanwhile) {
        return shares.use(LANE, name, () -> !name.equals("deleted") && woken.add(name), () -> {
                    assertThat(arrivingMeanwhile).noneMatch(this::reconcile);
                    return true;
                })
                .isPresent();
    }

    @Test
    void aFreedThreadIsReservedForTheObjectThatHasWaitedLongest() {
        reconcile("running", "first", "second", "first");

        assertThat(reconcile("newcomer")).isFalse();
        assertThat(List.of("first", "second", "newcomer")).allMatch(this::reconcile);
        assertThat(woken).containsExactly("first", "second", "newcomer");
    }

    @Test
    void aDeletedObjectPassesItsTurnOn() {
        reconcile("running", "deleted", "next");

        assertThat(woken).containsExactly("next");
    }

    @Test
    void anUnusedReservationExpires() {
        reconcile("running", "absent", "next");
        assertThat(reconcile("next")).isFalse();

        nanos.addAndGet(Duration.ofSeconds(5).toNanos());

        assertThat(reconcile("next")).isTrue();
    }

    @Test
    void aFailedReconciliationReturnsItsThread() {
        assertThatThrownBy(() -> shares.use(LANE, "broken", () -> true, () -> {
                    throw new IllegalStateException("failed");
                }))
                .hasMessage("failed");

        assertThat(reconcile("next")).isTrue();
    }
}
