package io.redtier.runtime.redis.reconnect;

import static io.redtier.runtime.redis.reconnect.ReconnectState.Step.CONNECT;
import static io.redtier.runtime.redis.reconnect.ReconnectState.Step.END_SILENT_SUBSCRIPTIONS;
import static io.redtier.runtime.redis.reconnect.ReconnectState.Step.END_SUBSCRIPTIONS;
import static io.redtier.runtime.redis.reconnect.ReconnectState.Step.END_SUBSCRIPTIONS_ON_FAILED_NODES;
import static io.redtier.runtime.redis.reconnect.ReconnectState.Step.FOLLOW_SENTINELS;
import static io.redtier.runtime.redis.reconnect.ReconnectState.Step.RESET_HEALTH;
import static io.redtier.runtime.redis.reconnect.ReconnectState.Step.VERIFY;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.runtime.redis.reconnect.ReconnectState.Action;
import io.redtier.runtime.redis.reconnect.ReconnectState.Doubt;
import io.redtier.runtime.redis.reconnect.ReconnectState.Schedule;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ReconnectStateTest {
    private final ReconnectState state = new ReconnectState(earlier -> Duration.ofNanos(earlier + 1), 0);

    @BeforeEach
    void connect() {
        assertThat(state.isTrusted()).isFalse();
        assertThat(state.attemptDue()).containsExactly(CONNECT);
        state.replaced(0);
        check(5);
    }

    private void check(int times) {
        for (int i = 0; i < times; i++) {
            assertThat(state.checked()).containsExactly(END_SUBSCRIPTIONS_ON_FAILED_NODES);
        }
    }

    private List<Action> attemptAfter(Doubt doubt) {
        state.suspected(doubt);
        return state.attemptDue();
    }

    private List<Action> failAt(long now) {
        attemptAfter(Doubt.SILENCE);
        return state.failed(true, "Unreachable", now);
    }

    private void pause() {
        attemptAfter(Doubt.SILENCE);
        state.kept(0);
    }

    @Test
    void aTimeoutKeepsTheClientAndItsSubscriptionsIfThePrimaryAnswers() {
        assertThat(attemptAfter(Doubt.SILENCE)).containsExactly(VERIFY);
        assertThat(state.kept(0)).containsExactly(RESET_HEALTH);
        assertThat(state.isTrusted()).isTrue();
    }

    @Test
    void aFailureReplacesTheClientEvenIfATimeoutFollows() {
        state.suspected(Doubt.FAILURE);
        assertThat(state.isTrusted()).isFalse();
        assertThat(attemptAfter(Doubt.SILENCE)).containsExactly(CONNECT);
        assertThat(state.replaced(0)).containsExactly(RESET_HEALTH, END_SUBSCRIPTIONS);
    }

    @Test
    void failuresDuringAnAttemptDoNotCountAgainstTheNewClient() {
        attemptAfter(Doubt.FAILURE);
        state.suspected(Doubt.FAILURE);
        state.replaced(0);
        assertThat(state.attemptDue()).isEmpty();
    }

    @Test
    void failuresDuringAnAttemptCountAgainstAKeptClient() {
        attemptAfter(Doubt.SILENCE);
        state.suspected(Doubt.FAILURE);
        state.kept(0);
        assertThat(state.attemptDue()).containsExactly(CONNECT);
    }

    @Test
    void thePeriodicCheckResolvesADoubtThatNoCallerWaitsFor() {
        state.doubted(Doubt.SILENCE);
        assertThat(state.checked()).containsExactly(END_SUBSCRIPTIONS_ON_FAILED_NODES, new Schedule(1));
    }

    @Test
    void anOutageLastsFromTheFirstFailedAttemptUntilThereIsANewClient() {
        failAt(100);
        assertThat(state.checked()).contains(new Schedule(101));
        assertThat(state.attemptDue()).containsExactly(CONNECT);
        assertThat(state.isTrusted()).isFalse();
        state.failed(false, "TlsFailed", 200);
        assertThat(state.outage()).isEqualTo(new Outage(false, "TlsFailed", 100));

        state.attemptDue();
        state.replaced(300);
        assertThat(state.outage()).isNull();
        assertThat(state.isTrusted()).isTrue();
    }

    @Test
    void pausesGrowEvenIfAttemptsSucceedAndStartAgainAfterFiveQuietChecks() {
        pause();
        check(4);
        pause();
        assertThat(state.suspected(Doubt.SILENCE)).containsExactly(new Schedule(2));
        pause();
        check(5);
        pause();
        assertThat(state.suspected(Doubt.SILENCE)).containsExactly(new Schedule(1));
    }

    @Test
    void aSwitchoverKeepsTheClientAndCancelsTheScheduledAttempt() {
        state.suspected(Doubt.FAILURE);
        assertThat(state.moved()).containsExactly(FOLLOW_SENTINELS, RESET_HEALTH, END_SUBSCRIPTIONS_ON_FAILED_NODES);
        assertThat(state.attemptDue()).isEmpty();
    }

    @Test
    void aFailoverAfterAnOutageReplacesTheClient() {
        failAt(0);
        assertThat(state.moved()).isEmpty();
        assertThat(state.attemptDue()).containsExactly(CONNECT);
    }

    @Test
    void aHangKeepsTheSubscriptions() {
        assertThat(failAt(0)).isEmpty();
        assertThat(failAt(1)).isEmpty();
    }

    @Test
    void eachFailedAttemptAfterAPauseEndsTheSilentSubscriptions() {
        pause();
        assertThat(failAt(0)).containsExactly(END_SILENT_SUBSCRIPTIONS);
        assertThat(failAt(1)).containsExactly(END_SILENT_SUBSCRIPTIONS);
    }

    @Test
    void aStallOfTheJvmDoesNotEndAPause() {
        pause();
        check(4);
        assertThat(failAt(Duration.ofHours(1).toNanos())).containsExactly(END_SILENT_SUBSCRIPTIONS);
    }

    @Test
    void quietChecksOrANewClientEndAPause() {
        pause();
        check(5);
        assertThat(failAt(0)).isEmpty();

        state.replaced(0);
        pause();
        attemptAfter(Doubt.FAILURE);
        state.replaced(0);
        assertThat(failAt(0)).isEmpty();
    }
}
