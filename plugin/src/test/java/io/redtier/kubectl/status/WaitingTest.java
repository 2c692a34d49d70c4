package io.redtier.kubectl.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Condition;
import io.redtier.crds.conditions.RequiredAction;
import io.redtier.crds.rediscluster.RedisClusterStatus;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WaitingTest {

    @ParameterizedTest
    @CsvSource(textBlock = """
            MemoryAtRisk,         True,  OOMKilled,          ''
            MemoryAtRisk,         True,  LowHeadroom,        ''
            MemoryAtRisk,         True,  RequestTooLow,      ''
            EndOfSupport,         True,  NoSecurityFixes,    ''
            SlowScript,           True,  ScriptFinished,     ''
            BudgetExceeded,       True,  OfANewerOperator,   ''
            OfANewerOperator,     False, Any,                ''
            Degraded,             True,  OfANewerOperator,   you
            Ready,                False, ApplyFailed,        the operator
            UsersApplied,         False, NodesMissing,       pods
            FleetRolloutPending,  True,  FleetRolloutHalted, you
            Promoted,             False, Unreachable,        you
            Promoted,             False, CommandFailed,      the operator
            MaintenancePending,   True,  Waiting,            the maintenance window
            """)
    void listsAProblemAndWhoMustAct(String type, String status, String reason, String actor) {
        assertThat(waiting(type, status, reason)).containsExactly(new Waiting(actor, reason, "text", List.of()));
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            Degraded,             False, AsExpected
            Progressing,          True,  OfANewerOperator
            Stalled,              True,  RolloutFailed
            ConfigurationApplied, False, RollingOut
            NetworkIsolated,      False, Disabled
            MaintenancePending,   False, WindowInvalid
            OfANewerOperator,     True,  Any
            """)
    void omitsWhatNeedsNoAttention(String type, String status, String reason) {
        assertThat(waiting(type, status, reason)).isEmpty();
    }

    @Test
    void aRepeatedMessageIsShownForTheConditionThatFiresTheAlert() {
        RedisClusterStatus status = new RedisClusterStatus();
        status.setConditions(List.of(
                new Condition(null, "text", 1L, "WritesRejected", "False", "Ready"),
                new Condition(null, "text", 1L, "MemoryFull", "True", "Degraded")));

        assertThat(RequiredAction.of(status)).hasValue(RequiredAction.OTHER_PROBLEM);
        assertThat(Waiting.of(status)).containsExactly(new Waiting("you", "MemoryFull", "text", List.of()));
    }

    private static List<Waiting> waiting(String type, String truth, String reason) {
        RedisClusterStatus status = new RedisClusterStatus();
        status.setConditions(List.of(new Condition(null, "text", 1L, reason, truth, type)));
        return Waiting.of(status);
    }
}
