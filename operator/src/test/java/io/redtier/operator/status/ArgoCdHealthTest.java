package io.redtier.operator.status;

import static io.redtier.operator.status.TestConditions.isFalse;
import static io.redtier.operator.status.TestConditions.isTrue;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The cases that need no summary condition. The tests of each kind's progress cover the others. */
class ArgoCdHealthTest {

    @ParameterizedTest
    @ValueSource(strings = {"RedisCluster", "RedisBackup", "ExternalRedis", "CachePolicy", "RateLimitPolicy"})
    void waitsForACurrentStatus(String kind) {
        assertThat(ArgoCdHealth.of(kind, "{metadata: {generation: 1}}")).startsWith("Progressing");
        assertThat(ArgoCdHealth.of(kind, null, List.of())).startsWith("Progressing");
        assertThat(ArgoCdHealth.of(
                        kind, "{metadata: {generation: 2}, status: {observedGeneration: 1, conditions: []}}"))
                .isEqualTo("Progressing: Waiting for the Redtier operator to observe the change");
    }

    @Test
    void externalRedisFollowsReady() {
        assertThat(ArgoCdHealth.of("ExternalRedis", null, List.of(isTrue("Ready", "Reachable", "responds"))))
                .isEqualTo("Healthy: responds");
        assertThat(ArgoCdHealth.of("ExternalRedis", null, List.of(isFalse("Ready", "WrongPassword", "rejected"))))
                .isEqualTo("Degraded: rejected");
    }

    @Test
    void suspendedPolicyIsSuspended() {
        assertThat(
                        ArgoCdHealth.of(
                                "CachePolicy",
                                "{spec: {suspend: true}, status: {conditions: [{type: Suspended, status: 'True', message: m}]}}"))
                .isEqualTo("Suspended: m");
    }

    @Test
    void policyWhoseSidecarIsBypassedIsDegraded() {
        assertThat(ArgoCdHealth.of(
                        "RateLimitPolicy",
                        null,
                        List.of(
                                isTrue("Enforced", "Enforced", ""),
                                isTrue("NotIntercepted", "NotInjected", "bypassed"))))
                .isEqualTo("Degraded: bypassed");
    }
}
