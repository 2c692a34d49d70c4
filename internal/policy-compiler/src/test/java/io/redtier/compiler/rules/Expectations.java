package io.redtier.compiler.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.compiler.rules.Resolution.Decision;
import io.redtier.compiler.rules.Resolution.InForce;
import io.redtier.crds.conditions.PolicyConditions.Accepted;
import io.redtier.crds.conditions.Reason;
import java.util.Map;

/**
 * What tests say about a resolution. Policies are named {@code namespace/name}, which must be unique over both kinds.
 */
final class Expectations {

    private Expectations() {}

    static void assertAccepted(Resolution resolution, String policy) {
        Acceptance acceptance = verdict(resolution, policy);
        assertThat(acceptance.reason()).as(acceptance.message()).isEqualTo(Accepted.ACCEPTED);
        assertThat(inForce(resolution, policy)).isEqualTo(InForce.CURRENT);
    }

    static void assertRejected(Resolution resolution, String policy, Reason reason, String message) {
        Acceptance acceptance = verdict(resolution, policy);
        assertThat(acceptance.reason()).as(acceptance.message()).isEqualTo(reason);
        assertThat(acceptance.message()).contains(message);
    }

    static InForce inForce(Resolution resolution, String policy) {
        return decision(resolution, policy).inForce();
    }

    static Acceptance verdict(Resolution resolution, String policy) {
        return decision(resolution, policy).acceptance();
    }

    private static Decision decision(Resolution resolution, String policy) {
        return resolution.decisions().entrySet().stream()
                .filter(entry -> entry.getKey().source().equals(policy))
                .map(Map.Entry::getValue)
                .findFirst()
                .orElseThrow();
    }
}
