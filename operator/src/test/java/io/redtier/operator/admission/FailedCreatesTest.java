package io.redtier.operator.admission;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.EventBuilder;
import java.util.List;
import org.junit.jupiter.api.Test;

class FailedCreatesTest {

    private static final Event REJECTED = event(
            1, "FailedCreate", "create Pod shop-1 in StatefulSet shop failed error: pods \"shop-1\" is forbidden: no");

    private static Event event(int second, String reason, String message) {
        return new EventBuilder()
                .withLastTimestamp("2026-01-01T00:00:0" + second + "Z")
                .withReason(reason)
                .withMessage(message)
                .build();
    }

    @Test
    void quotesTheRejectionOfAPodUntilThatPodIsCreated() {
        Event other = event(2, "SuccessfulCreate", "create Pod shop-10 in StatefulSet shop successful");
        Event same = event(2, "SuccessfulCreate", "create Pod shop-1 in StatefulSet shop successful");

        assertThat(FailedCreates.latest(List.of(REJECTED, other), " shop-1 "))
                .contains("pods \"shop-1\" is forbidden: no");
        assertThat(FailedCreates.latest(List.of(REJECTED, same), " shop-1 ")).isEmpty();
    }

    @Test
    void masksTheGeneratedPodNameOfAJob() {
        Event event = event(
                1,
                "FailedCreate",
                "(combined from similar events): Error creating: pods \"b1-x7k2p\" is forbidden: no");

        assertThat(FailedCreates.latest(List.of(event), "")).contains("pods \"b1-*\" is forbidden: no");
    }
}
