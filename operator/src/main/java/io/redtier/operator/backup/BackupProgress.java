package io.redtier.operator.backup;

import io.redtier.crds.backup.BackupPhase;
import io.redtier.crds.conditions.StatusCondition;
import io.redtier.operator.status.GitOpsConditions;
import java.util.List;
import java.util.Optional;

/** Summarizes the state of a RedisBackup for GitOps tools. Pure. */
final class BackupProgress {

    private BackupProgress() {}

    /** Returns the condition {@code Verified}, followed by {@code Stalled} or {@code Reconciling} if one applies. */
    static List<StatusCondition> conditions(BackupPhase phase, StatusCondition verified) {
        return GitOpsConditions.of(
                        phase == BackupPhase.Failed ? Optional.of(verified) : Optional.empty(),
                        phase == BackupPhase.Succeeded ? Optional.empty() : Optional.of(verified))
                .map(summary -> List.of(verified, summary))
                .orElse(List.of(verified));
    }
}
