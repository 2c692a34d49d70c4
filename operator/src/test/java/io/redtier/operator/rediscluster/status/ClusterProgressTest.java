package io.redtier.operator.rediscluster.status;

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

class ClusterProgressTest {

    @ParameterizedTest
    @CsvSource(textBlock = """
            # phase,     Ready,   Progressing, Degraded,       ConfigurationApplied, for Flux,    for Argo CD
            Ready,       TRUE,    FALSE,       ,               ,                     ,            Healthy
            Pending,     FALSE,   TRUE,        ,               PodsMissing,          Reconciling, Progressing
            Pending,     FALSE,   FALSE,       ,               SecretMissing,        Reconciling, Progressing
            Progressing, TRUE,    TRUE,        ,               ,                     Reconciling, Progressing
            Progressing, TRUE,    TRUE,        ,               RollingOut,           Reconciling, Progressing
            Ready,       TRUE,    FALSE,       ,               MaintenancePending,   ,            Healthy
            Progressing, TRUE,    TRUE,        ,               RolloutFailed,        Stalled,     Degraded
            Ready,       TRUE,    FALSE,       ,               RestartNeedsApproval, Stalled,     Degraded
            Degraded,    TRUE,    FALSE,       ScaleInRefused, ,                     Stalled,     Degraded
            Degraded,    TRUE,    TRUE,        RedundancyLost, ,                     Reconciling, Degraded
            Ready,       TRUE,    FALSE,       MemoryFull,     ,                     ,            Degraded
            Unavailable, FALSE,   TRUE,        ,               ,                     Reconciling, Degraded
            Paused,      TRUE,    FALSE,       ,               Paused,               ,            Suspended
            ,            UNKNOWN, FALSE,       ,               ,                     ,            Progressing
            """)
    void gitOpsToolsSeeTheState(
            String phase, Truth ready, Truth progressing, String degraded, String unapplied, String flux, String argo) {
        List<StatusCondition> conditions = new ArrayList<>(List.of(
                new StatusCondition("Ready", ready, "Any", "ready"),
                new StatusCondition("Progressing", progressing, "Any", "progress"),
                degraded == null ? isFalse("Degraded", "AsExpected", "") : isTrue("Degraded", degraded, "fault"),
                unapplied == null
                        ? isTrue("ConfigurationApplied", "Applied", "")
                        : isFalse("ConfigurationApplied", unapplied, "not applied")));

        Optional<StatusCondition> summary = GitOpsConditions.ofCluster(conditions);
        summary.ifPresent(conditions::add);

        assertThat(summary.map(StatusCondition::type)).isEqualTo(Optional.ofNullable(flux));
        assertThat(ArgoCdHealth.of("RedisCluster", phase, conditions)).startsWith(argo);
    }
}
