package io.redtier.crds.conditions;

import static io.redtier.crds.conditions.ConditionType.goodIfTrue;

/** The conditions of a RedisBackup. */
public interface BackupConditions {

    interface Verified {
        ConditionType TYPE = goodIfTrue("Verified", "Whether the backup is complete and passed its test restore.");
        Reason LOADED = TYPE.isTrue("Loaded", "A temporary Redis loaded the complete backup.");
        Reason RUNNING = TYPE.problem("Running", "Snapshots are being stored.");
        Reason VERIFYING = TYPE.problem("Verifying", "The test restore is running.");
        Reason REPLANNING = TYPE.problem("Replanning", "The RedisCluster changed, so the backup starts again.");
        Reason CLUSTER_NOT_FOUND = TYPE.problem("ClusterNotFound", "The RedisCluster does not exist.");
        Reason NOT_READY = TYPE.problem("NotReady", "The RedisCluster is incomplete, or slots are being migrated.");
        Reason NO_REPLICA = TYPE.problem("NoReplica", "No replica is ready to take the snapshot from.");
        Reason NO_ROOM_FOR_FORK =
                TYPE.problem("NoRoomForFork", "The snapshot could get a Redis node with unsaved data OOM-killed.");
        Reason DESTINATION_MISSING =
                TYPE.problem("DestinationMissing", "Neither the RedisBackup nor the RedisCluster sets a destination.");
        Reason PERSISTENT_VOLUME_CLAIM_MISSING =
                TYPE.problem("PersistentVolumeClaimMissing", "The claim does not exist.");
        Reason SECRET_MISSING = TYPE.problem("SecretMissing", "The Secret of the destination does not exist.");
        Reason SERVICE_ACCOUNT_MISSING = TYPE.problem("ServiceAccountMissing", "The ServiceAccount does not exist.");
        Reason PERSISTENT_VOLUME_CLAIM_NOT_ALLOWED =
                TYPE.problem("PersistentVolumeClaimNotAllowed", "The claim lacks the label `redtier.io/use=allowed`.");
        Reason SECRET_NOT_ALLOWED =
                TYPE.problem("SecretNotAllowed", "The Secret lacks the label `redtier.io/use=allowed`.");
        Reason SERVICE_ACCOUNT_NOT_ALLOWED = TYPE.problem(
                "ServiceAccountNotAllowed", "The ServiceAccount lacks the label `redtier.io/use=allowed`.");
        Reason JOB_REFUSED = TYPE.problem(
                "JobRefused",
                "The API server rejected the backup Job, or the Job of a deleted RedisBackup of the same name still exists.");
        Reason RESULT_UNKNOWN = TYPE.problem(
                "ResultUnknown",
                "The RedisBackup was [restored](velero.md#restored-redisbackups) without a result, and does not run again.");
        Reason POD_REJECTED = TYPE.problem("PodRejected", "Admission rejects the pod of the backup Job.");
        Reason TOO_LATE = TYPE.problem("TooLate", "The backup did not finish within its time limit and was aborted.");
        Reason NOT_LOADED = TYPE.problem("NotLoaded", "The temporary Redis for the test restore keeps crashing.");
        Reason BACKUP_FAILED = TYPE.problem("BackupFailed", "The backup Job failed.");
    }
}
