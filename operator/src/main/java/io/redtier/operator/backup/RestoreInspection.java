package io.redtier.operator.backup;

import io.redtier.crds.conditions.FeatureConditions.BackupRestored;
import io.redtier.crds.conditions.StatusCondition;
import io.redtier.crds.rediscluster.Mode;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.rediscluster.RestoredStatus;
import io.redtier.operator.backup.RestoreReconciler.Restored;
import io.redtier.operator.backup.RestoreReconciler.Source;
import java.util.Optional;

/** Decides from the inspection of a backup whether a RedisCluster can load it. Stateless. */
final class RestoreInspection {

    private RestoreInspection() {}

    /** Before any pod gets it. */
    static Restored inspect(RedisCluster cluster, Source source, PodWords pods, boolean isPlain) {
        Optional<String> words = RdbRestore.inspection(pods);
        Optional<BackupSummary> summary = words.flatMap(BackupSummary::parse);
        if (summary.isEmpty()) {
            return new Restored(
                    Optional.of(words.or(pods::obstacle)
                            .map(why -> RdbRestore.failure(why)
                                    .orElseGet(() -> BackupRestored.BACKUP_UNREADABLE.with(
                                            why + ". The operator retries automatically")))
                            .orElseGet(() -> BackupRestored.READING.with((isPlain
                                            ? "a temporary Redis server is checking the RDB files of "
                                            : "inspecting the backup ")
                                    + source.path()))),
                    null);
        }
        Optional<StatusCondition> problem = problem(cluster, summary.get(), isPlain);
        if (problem.isPresent()) {
            return new Restored(problem, null);
        }
        RestoredStatus found = new RestoredStatus();
        found.setPath(source.path());
        found.setShards(summary.get().shards());
        found.setKeys(summary.get().keys());
        found.setExceedsMemory(RestoreCapacity.exceedsMemory(cluster, summary.get()) ? Boolean.TRUE : null);
        return new Restored(
                Optional.of(BackupRestored.LOADING.with("the pods are loading " + found.getKeys() + " keys")), found);
    }

    private static Optional<StatusCondition> problem(RedisCluster cluster, BackupSummary backup, boolean isPlain) {
        boolean isSharded = cluster.getSpec().getMode() == Mode.Cluster;
        if (isSharded != (backup.mode() == Mode.Cluster)) {
            return Optional.of(BackupRestored.OTHER_MODE.with(
                    "the backup was taken in " + backup.mode() + " mode and cannot be restored in "
                            + cluster.getSpec().getMode()
                            + " mode; delete this RedisCluster, and create it with mode: " + backup.mode()));
        }
        // A real server has already loaded plain RDB files.
        Optional<String> version = isPlain ? Optional.empty() : RestoreVersion.problem(cluster, backup.readableBy());
        if (version.isPresent()) {
            return version.map(BackupRestored.BACKUP_UNUSABLE::with);
        }
        String context =
                isPlain && isSharded && backup.shards() < cluster.getSpec().getShards()
                        ? "one Redis node loads a whole RDB file before rebalancing, so "
                        : "";
        return RestoreCapacity.problem(cluster, backup).map(found -> found.withMessage(context + found.message()));
    }
}
