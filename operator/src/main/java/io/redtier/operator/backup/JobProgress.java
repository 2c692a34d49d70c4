package io.redtier.operator.backup;

import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.batch.v1.JobCondition;
import io.redtier.crds.backup.BackupPhase;
import io.redtier.crds.conditions.BackupConditions.Verified;
import io.redtier.crds.conditions.StatusCondition;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** How far a Job is that has made no backup yet, or why it will make none. Immutable; built by pure functions. */
record JobProgress(BackupPhase phase, StatusCondition condition, Optional<String> detail) {

    /** Of the container that loads a backup: one may be chance. */
    private static final int RESTARTS = 2;

    /** @param snapshots what the pod says of itself while it runs */
    static JobProgress of(Job job, PodWords pods, Optional<SnapshotProgress> snapshots) {
        Optional<String> words = pods.wasOomKilled(BackupJob.CONTAINER)
                ? Optional.of("the backup container was OOM-killed; raise spec.backup.resources.limits.memory")
                : pods.last(BackupJob.CONTAINER);
        return ended(job, words)
                .or(() -> unverifiable(pods))
                .map(failure -> new JobProgress(BackupPhase.Failed, failure, Optional.empty()))
                .orElseGet(() -> underWay(pods, words, snapshots));
    }

    /** Returns the progress of a Job whose pod the API server rejects with this message. */
    JobProgress rejected(String message) {
        return new JobProgress(
                phase == BackupPhase.Failed ? phase : BackupPhase.Pending,
                Verified.POD_REJECTED.with(
                        message + ". Change spec.backup.resources, spec.backup.verifyResources or the rule"),
                Optional.empty());
    }

    private static JobProgress underWay(PodWords pods, Optional<String> words, Optional<SnapshotProgress> snapshots) {
        boolean stored = snapshots.filter(SnapshotProgress::isStored).isPresent();
        String trouble = pods.obstacle()
                .or(() -> words.map(why -> "retrying after an error: " + why))
                .map(why -> "; " + why)
                .orElse("");
        return new JobProgress(
                stored ? BackupPhase.Verifying : BackupPhase.Running,
                stored
                        ? Verified.VERIFYING.with(
                                "all snapshots are stored; a test restore is counting their keys" + trouble)
                        : Verified.RUNNING.with("snapshots are being stored" + trouble),
                snapshots.map(SnapshotProgress::text));
    }

    /** How the Job has failed; empty if it has not. */
    private static Optional<StatusCondition> ended(Job job, Optional<String> words) {
        Optional<JobCondition> end = Stream.ofNullable(job.getStatus())
                .flatMap(status -> Stream.ofNullable(status.getConditions()).flatMap(List::stream))
                .filter(condition -> Set.of("Failed", "Complete").contains(condition.getType())
                        && "True".equals(condition.getStatus()))
                .findFirst();
        return end.map(condition -> "DeadlineExceeded".equals(condition.getReason())
                ? Verified.TOO_LATE.with(
                        "the backup did not finish within " + job.getSpec().getActiveDeadlineSeconds() / 60
                                + " minutes and was aborted; increase spec.backup.window"
                                + words.map(why -> ". Last error: " + why).orElse(""))
                : Verified.BACKUP_FAILED.with(words.orElseGet(
                        () -> "the backup pods were deleted or reported no error; see: kubectl describe job "
                                + job.getMetadata().getName() + " -n "
                                + job.getMetadata().getNamespace()
                                + ", and create another RedisBackup")));
    }

    /** The one that stores waits for the one that loads, which can't say that it was killed. */
    private static Optional<StatusCondition> unverifiable(PodWords pods) {
        return pods.containers(BackupJob.VERIFIER).stream()
                .findFirst()
                .filter(run -> Optional.ofNullable(run.getRestartCount()).orElse(0) >= RESTARTS)
                .map(run -> run.getLastState().getTerminated())
                .map(end ->
                        Verified.NOT_LOADED.with("the Redis that verifies the backup keeps exiting (" + end.getReason()
                                + ", exit code " + end.getExitCode()
                                + "); if it lacks memory, raise spec.backup.verifyResources.limits.memory"));
    }
}
