package io.redtier.sidecar.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.sidecar.delivery.DeliveryTimeouts.Timer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class DeliveryTimeoutsTest {
    private final AtomicLong nanos = new AtomicLong();
    private final DeliveryTimeouts timeouts = new DeliveryTimeouts(nanos::get);

    private Timer send(int timeoutSeconds) {
        Timer timer = timeouts.create(Duration.ofSeconds(timeoutSeconds));
        timeouts.sent(timer);
        return timer;
    }

    private boolean expiresAfter(int seconds, Timer timer) {
        nanos.addAndGet(Duration.ofSeconds(seconds).toNanos());
        return timeouts.expire(timer);
    }

    @Test
    void theTimeBeforeADeliveryIsSentDoesNotCount() {
        Timer timer = timeouts.create(Duration.ofSeconds(3));
        assertThat(expiresAfter(4, timer)).isFalse();

        timeouts.sent(timer);

        assertThat(expiresAfter(2, timer)).isFalse();
        assertThat(expiresAfter(1, timer)).isTrue();
    }

    @Test
    void aDeliveryBehindALongJobGetsItsWholeTimeoutAfterwards() {
        Timer video = send(3600);
        Timer mail = send(30);
        assertThat(expiresAfter(1000, mail)).isFalse();

        timeouts.ended(video, true);

        assertThat(expiresAfter(29, mail)).isFalse();
        assertThat(expiresAfter(1, mail)).isTrue();
    }

    @Test
    void aLongJobDelaysNoTimeoutOnceTheAppHasServedAnotherAlongside() {
        assertThat(expiresAfter(1, send(3600))).isFalse();
        timeouts.ended(send(30), true);

        assertThat(expiresAfter(30, send(30))).isTrue();
    }

    @Test
    void aResponseToADeliverySentAtTheSameTimeDoesNotShowConcurrency() {
        send(3600);
        timeouts.ended(send(3600), true);

        assertThat(expiresAfter(1000, send(30))).isFalse();
    }

    @Test
    void aResponseToADeliveryThatWaitedBehindTheSameJobDoesNotShowConcurrency() {
        Timer first = send(3600);
        assertThat(expiresAfter(10, send(3600))).isFalse();
        Timer third = send(3600);
        timeouts.ended(first, true);
        timeouts.ended(third, true);

        assertThat(expiresAfter(1000, send(30))).isFalse();
    }

    @Test
    void aDeliveryCanWaitBehindALongJobThatWasSentJustAfterIt() {
        Timer mail = send(30);
        Timer video = send(3600);
        assertThat(expiresAfter(1000, mail)).isFalse();

        timeouts.ended(video, true);

        assertThat(expiresAfter(29, mail)).isFalse();
        assertThat(expiresAfter(1, mail)).isTrue();
    }

    @Test
    void aDeliveryDoesNotWaitBehindALongJobThatWasSentAfterItsStart() {
        Timer mail = send(30);
        assertThat(expiresAfter(1, mail)).isFalse();
        send(3600);

        assertThat(expiresAfter(29, mail)).isTrue();
    }

    @Test
    void aDeliveryThatHasReportedProgressDoesNotWait() {
        Timer first = send(3600);
        Timer second = send(30);
        timeouts.progressed(second);
        assertThat(expiresAfter(29, second)).isFalse();

        timeouts.ended(first, true);

        assertThat(expiresAfter(1, second)).isTrue();
    }

    @Test
    void laterDeliveriesKeepAHungOneAliveOnlyAFewTimes() {
        Timer hung = send(30);
        int served = 0;
        while (served < 100 && !expiresAfter(10, hung)) {
            timeouts.ended(send(30), true);
            served++;
        }

        assertThat(served).isEqualTo(5);
    }

    @Test
    void aHungAppFailsAnyNumberOfDeliveriesWithinFiveTimeouts() {
        List<Timer> left =
                new ArrayList<>(IntStream.range(0, 50).mapToObj(i -> send(30)).toList());
        List<Integer> remaining = new ArrayList<>();
        for (int i = 0; i < 5; i++) {
            nanos.addAndGet(Duration.ofSeconds(30).toNanos());
            left.removeIf(timeouts::expire);
            remaining.add(left.size());
        }

        assertThat(remaining).containsExactly(49, 48, 47, 46, 0);
    }
}
