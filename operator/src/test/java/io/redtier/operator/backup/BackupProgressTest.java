package io.redtier.operator.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.crds.backup.BackupPhase;
import io.redtier.crds.conditions.StatusCondition;
import io.redtier.crds.conditions.StatusCondition.Truth;
import io.redtier.operator.status.ArgoCdHealth;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BackupProgressTest {

    @ParameterizedTest
    @CsvSource({
        "Pending, FALSE, Verified Reconciling, Progressing",
        "Running, FALSE, Verified Reconciling, Progressing",
        "Verifying, FALSE, Verified Reconciling, Progressing",
        "Succeeded, TRUE, Verified, Healthy",
        "Failed, FALSE, Verified Stalled, Degraded"
    })
    void gitOpsToolsSeeTheState(BackupPhase phase, Truth verified, String types, String argo) {
        List<StatusCondition> conditions =
                BackupProgress.conditions(phase, new StatusCondition("Verified", verified, "Any", "why"));

        assertThat(conditions).extracting(StatusCondition::type).containsExactly(types.split(" "));
        assertThat(ArgoCdHealth.of("RedisBackup", phase.name(), conditions)).isEqualTo(argo + ": why");
    }
}
