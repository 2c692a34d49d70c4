package io.redtier.runtime.load;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class MissStateTest extends MissStateFixture {

    @Test
    void thousandsOfCallersPollOnceAndShareOneLoadAfterMaxWait() {
        List<Waiter> waiters = join(5000, true);
        for (int answered = 0; leaders.isEmpty(); answered++) {
            assertThat(asks).hasSize(answered + 1);
            reply(new LeaseAnswer.Held("other", LEASE));
            if (leaders.isEmpty()) {
                sleep();
            }
        }
        assertThat(now / TICK_NANOS).isEqualTo(2000);
        assertThat(asks).hasSizeBetween(20, 41);

        endLoad(new Turn.Shared("value", false));

        assertThat(leaders).containsExactly(waiters.get(0));
        assertThat(turns).hasSize(4999);
    }

    @Test
    void aValueInRedisReachesOnlyTheCallersFromBeforeTheRequest() {
        Waiter early = join(2, true).get(1);
        reply(new LeaseAnswer.Held("other", LEASE));
        sleep();
        Waiter late = join(1, true).get(0);

        state.leave(asks.get(1), new Turn.Found("value"));
        advance();

        assertThat(turns).containsOnlyKeys(early);
        assertThat(asks).endsWith(late);
    }

    @Test
    void aLeaseThatChangesHandsWithoutAValueEndsTheWait() {
        join(3, true);
        reply(new LeaseAnswer.Held("first", LEASE));
        sleep();
        reply(new LeaseAnswer.Held("second", LEASE));

        assertThat(leaders).hasSize(1);
    }

    @Test
    void callersKeepWaitingForTheSuccessorOfAnInstanceThatDiedOrOfAWriter() {
        join(3, true);
        reply(new LeaseAnswer.Held(null, LEASE));
        sleep();
        reply(new LeaseAnswer.Held("dead", TICK_NANOS));
        sleep();
        reply(new LeaseAnswer.Held("successor", LEASE));

        assertThat(leaders).isEmpty();
    }

    @Test
    void afterALoadThatStoredNothingCallersShareTheNextOneWhoeverHasTheLease() {
        join(1, true);
        reply(GRANTED);
        join(10, true);

        endLoad(new Turn.Shared("absent", false));
        reply(new LeaseAnswer.Held("other", LEASE));
        endLoad(new Turn.Shared("absent", false));

        assertThat(turns).hasSize(9);
        assertThat(state.isIdle()).isTrue();
    }

    @Test
    void afterTheRunningLoadAndTwoOverdueOnesCallersLoadAlone() {
        join(10, false);
        while (turns.isEmpty()) {
            sleep();
        }

        assertThat(now / TICK_NANOS).isEqualTo(30_000);
        assertThat(leaders).hasSize(3);
        assertThat(turns.values()).hasSize(7).containsOnly(Turn.ALONE);
    }

    @Test
    void aFailureIsPassedOnOnlyIfBothLoadsHaveFailed() {
        join(10, false);
        endLoad(new Turn.Failed(new IllegalStateException("began before the calls")));
        endLoad(null);
        endLoad(new Turn.Failed(new IllegalStateException()));

        assertThat(turns.values()).hasSize(7).containsOnly(Turn.ALONE);
    }

    @Test
    void theHolderOfTheLeaseLoadsNext() {
        join(2, false);
        Waiter holder = join(1, true).get(0);
        reply(GRANTED);

        endLoad(new Turn.Shared("old", false));

        assertThat(leaders).endsWith(holder);
    }

    @Test
    void aCallerThatNeverReportsItsRequestHoldsUpNoOther() {
        Waiter other = join(2, true).get(1);
        while (asks.size() == 1) {
            sleep();
        }
        reply(GRANTED);

        assertThat(leaders).containsExactly(other);
    }

    @Test
    void laterCallersDoNotWaitForALeaseThatHasOutlastedMaxWaitAndALoad() {
        overtake("dead");
        join(1, true);
        reply(new LeaseAnswer.Held("dead", LEASE));

        assertThat(leaders).hasSize(2);
    }

    @Test
    void laterCallersWaitForTheSuccessorOfAnOvertakenLoader() {
        overtake("dead");
        join(1, true);
        reply(new LeaseAnswer.Held("successor", LEASE));

        assertThat(leaders).hasSize(1);
    }

    @Test
    void anOvertakenLoaderIsForgottenWithoutFurtherCallers() {
        overtake("dead");
        assertThat(state.isIdle()).isFalse();
        sleep();

        assertThat(state.isIdle()).isTrue();
        assertThat(state.nextAdvance(now, limits())).isEmpty();
    }

    @Test
    void aLoadCountsIfItEndsWhileItsCallersHandleAFailureOfRedis() {
        List<Waiter> waiters = loseRedisDuringALoad();
        endLoad(new Turn.Failed(new IllegalStateException("first")));
        waiters.forEach(this::joinWithoutRedis);
        Turn second = new Turn.Failed(new IllegalStateException("second"));
        endLoad(second);

        assertThat(leaders).hasSize(2);
        assertThat(turns.values()).containsExactly(second, second);
    }

    @Test
    void callersGetTheValueOfALoadThatEndsWhileTheyHandleAFailureOfRedis() {
        List<Waiter> waiters = loseRedisDuringALoad();
        Turn value = new Turn.Shared("value", false);
        endLoad(value);
        waiters.forEach(this::joinWithoutRedis);

        assertThat(leaders).hasSize(1);
        assertThat(turns.values()).containsExactly(value, value, value);
    }

    @Test
    void aCallerThatContinuesWithAnotherKeyDoesNotGetTheValueOfTheFirst() {
        Waiter waiter = loseRedisDuringALoad().get(0);
        endLoad(new Turn.Shared("value", false));
        waiter.caller().waitsFor("another key");
        joinWithoutRedis(waiter);

        assertThat(leaders).hasSize(2);
        assertThat(turns).isEmpty();
    }

    @Test
    void aCallerWithoutRedisLoadsWhileLaterCallersStillAskForTheLease() {
        List<Waiter> asking = join(3, true);
        List<Waiter> withoutRedis = join(2, false);
        Waiter late = join(1, true).get(0);
        assertThat(leaders).containsExactly(withoutRedis.get(0));

        endLoad(new Turn.Shared("value", false));

        assertThat(turns).containsOnlyKeys(asking).doesNotContainKey(late);
        assertThat(leaders).containsExactlyElementsOf(withoutRedis);
    }

    @Test
    void aCallerThatAwaitsItsAnswerFromRedisDoesNotGetTheFailureOfLoadsWithoutRedis() {
        Waiter asking = join(1, true).get(0);
        join(2, false);

        endLoad(new Turn.Failed(new IllegalStateException("first")));
        endLoad(new Turn.Failed(new IllegalStateException("second")));
        reply(GRANTED);

        assertThat(turns).isEmpty();
        assertThat(leaders).hasSize(3).endsWith(asking);
    }

    /** Returns three waiters that have left, although they may share the running load. */
    private List<Waiter> loseRedisDuringALoad() {
        List<Waiter> waiters = join(4, true);
        reply(GRANTED);
        sleep();
        state.leave(asks.get(1), new Turn.Unavailable(null));
        advance();
        turns.clear();
        return waiters.subList(1, 4);
    }

    private void joinWithoutRedis(Waiter earlier) {
        state.join(new Waiter(earlier.caller(), now, earlier.deadline(), false, false, false));
        advance();
    }

    private void overtake(String loader) {
        join(1, true);
        while (leaders.isEmpty()) {
            reply(new LeaseAnswer.Held(loader, LEASE));
            if (leaders.isEmpty()) {
                sleep();
            }
        }
        endLoad(new Turn.Shared("value", false));
    }
}
