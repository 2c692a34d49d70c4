package io.redtier.operator.policy.status;

import static io.redtier.operator.status.TestConditions.isFalse;
import static io.redtier.operator.status.TestConditions.isTrue;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.crds.conditions.StatusCondition;
import io.redtier.crds.conditions.StatusCondition.Truth;
import io.redtier.operator.status.ArgoCdHealth;
import io.redtier.operator.status.GitOpsConditions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PolicyProgressTest {

    @ParameterizedTest
    @CsvSource(textBlock = """
            # not accepted, Enforced, for Flux,    for Argo CD
            ,               TRUE,     ,            Healthy: instances
            ,               UNKNOWN,  ,            Healthy: instances
            ,               FALSE,    Reconciling, Progressing: instances
            TargetNotFound, FALSE,    Reconciling, Progressing: rejected
            Conflicted,     FALSE,    Stalled,     Degraded: rejected
            """)
    void gitOpsToolsSeeTheState(String rejection, Truth enforced, String flux, String argo) {
        List<StatusCondition> conditions = new ArrayList<>(List.of(
                rejection == null ? isTrue("Accepted", "Accepted", "") : isFalse("Accepted", rejection, "rejected"),
                new StatusCondition("Enforced", enforced, "Any", "instances")));

        Optional<StatusCondition> summary = GitOpsConditions.ofPolicy(conditions);
        summary.ifPresent(conditions::add);

        assertThat(summary.map(StatusCondition::type)).isEqualTo(Optional.ofNullable(flux));
        assertThat(ArgoCdHealth.of("CachePolicy", null, conditions)).isEqualTo(argo);
        assertThat(ArgoCdHealth.of("RateLimitPolicy", null, conditions)).isEqualTo(argo);
    }
}
