package io.redtier.operator.backup;

import static io.redtier.operator.backup.RestoreReconciler.OTHER_MODE;
import static io.redtier.operator.backup.RestoreReconciler.TYPE;
import static io.redtier.operator.backup.RestoreReconciler.UNREADABLE;
import static io.redtier.operator.status.StatusCondition.isFalse;

import io.redtier.crds.rediscluster.Mode;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.rediscluster.RestoredStatus;
import io.redtier.operator.backup.RestoreReconciler.Restored;
import io.redtier.operator.backup.RestoreReconciler.Source;
import io.redtier.operator.status.StatusCondition;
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
                                    .orElseGet(() ->
                                            isFalse(TYPE, UNREADABLE, why + ". The operator retries automatically")))
                            .orElseGet(() -> isFalse(
                                    TYPE,
                                    "Reading",
                                    (isPlain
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
                Optional.of(isFalse(TYPE, "Loading", "the pods are loading " + found.getKeys() + " keys")), found);
    }

    private static Optional<StatusCondition> problem(RedisCluster cluster, BackupSummary backup, boolean isPlain) {
        boolean isSharded = cluster.getSpec().getMode() == Mode.Cluster;
        if (isSharded != (backup.mode() == Mode.Cluster)) {
            return Optional.of(isFalse(
                    TYPE,
                    OTHER_MODE,
                    "the backup was taken in " + backup.mode() + " mode and cannot be restored in "
                            + cluster.getSpec().getMode()
                            + " mode; delete this RedisCluster, and create it with mode: " + backup.mode()));
        }
        String context =
                isPlain && isSharded && backup.shards() < cluster.getSpec().getShards()
                        ? "one Redis node loads a whole RDB file before rebalancing, so "
                        : "";
        return RestoreCapacity.problem(cluster, backup)
                .map(why -> isFalse(TYPE, RestoreCapacity.TOO_LARGE, context + why));
    }
}
