package io.redtier.crds.conditions;

import static io.redtier.crds.conditions.ConditionType.badIfTrue;
import static io.redtier.crds.conditions.ConditionType.goodIfTrue;
import static io.redtier.crds.conditions.Reason.Actor.OPERATOR;
import static io.redtier.crds.conditions.Reason.Actor.PODS;
import static io.redtier.crds.conditions.Reason.Actor.REDIS;

import io.redtier.crds.conditions.EventReasons.ClusterEvent;

/** The conditions that describe the health of a RedisCluster, and whether its spec is applied. */
public interface RedisClusterConditions {

    interface Ready {
        ConditionType TYPE = goodIfTrue("Ready", "Whether a client that uses the binding Secret can write now.")
                .blocking()
                .inheriting(ConfigurationApplied.TYPE);
        Reason SERVING = TYPE.isTrue(
                "Serving", "All primaries accept writes. The message lists any Redis nodes that are missing.");
        Reason FORMING =
                TYPE.problem("Forming", "The RedisCluster is being created.").waitsFor(PODS);
        Reason READ_ONLY = TYPE.isFalse(
                "ReadOnly", "The RedisCluster follows `spec.source`, and accepts no writes until it is promoted.");
        Reason NO_PRIMARY =
                TYPE.problem("NoPrimary", "No primary accepts writes.").waitsFor(REDIS);
        Reason SLOTS_UNSERVED = TYPE.problem(
                        "SlotsUnserved", "In Cluster mode, some hash slots have no working primary.")
                .waitsFor(REDIS);
        Reason WRITES_REJECTED = TYPE.problem(
                        "WritesRejected",
                        "A primary answers writes with `MISCONF`, `NOREPLICAS` or `OOM`. The message names the cause.")
                .waitsFor(REDIS);
        Reason MAX_CLIENTS_REACHED = TYPE.problem(
                "MaxClientsReached",
                "A primary has reached `maxclients` and rejects new connections, including the operator's.");
        Reason SERVICE_MISSING = TYPE.problem("ServiceMissing", "A Service or Secret that clients need does not exist.")
                .waitsFor(OPERATOR);
        Reason NO_ENDPOINT = TYPE.problem(
                        "NoEndpoint", "The Service does not point to the primary yet, or its selector was changed.")
                .waitsFor(OPERATOR);
        Reason ADOPTION_BLOCKED = TYPE.problem(
                        "AdoptionBlocked",
                        "The RedisCluster cannot [adopt existing objects](velero.md#what-a-rediscluster-adopts): its spec does not match the pods, or the API server rejects the change.")
                .stalls();
        Reason SECRETS_LOST = TYPE.isUnknown(
                "SecretsLost",
                "The operator cannot connect to Redis without the [deleted Secrets](troubleshooting.md#generated-secrets-were-deleted). Ready pods keep serving.");
        Reason NOT_OBSERVED = TYPE.isUnknown(
                        "NotObserved",
                        "The operator has not observed the Redis nodes recently, so the status is stale.")
                .waitsFor(OPERATOR);
    }

    interface Progressing {
        ConditionType TYPE = badIfTrue("Progressing", "Whether the operator is changing the RedisCluster.")
                .unlisted();
        Reason FORMING = TYPE.isTrue("Forming", "The RedisCluster is being created.");
        Reason ROLLING_OUT = TYPE.isTrue("RollingOut", "Pods are being replaced in a rolling update.");
        Reason CHANGING_TOPOLOGY =
                TYPE.isTrue("ChangingTopology", "The operator is changing roles, replicas or slot assignments.");
        Reason COPYING = TYPE.isTrue("Copying", "The Redis nodes are copying `spec.source`.");
        Reason SETTLED = TYPE.isFalse("Settled", "No change is in progress.");
        Reason RESTART_NEEDS_APPROVAL =
                TYPE.isFalse("RestartNeedsApproval", "The remaining restarts could lose data and require approval.");
        Reason PAUSED = TYPE.isFalse("Paused", "`spec.paused` is set.");
    }

    interface Degraded {
        ConditionType TYPE = badIfTrue("Degraded", "Whether the RedisCluster has a fault or has lost redundancy.")
                .blocking()
                .degrades();
        Reason REDUNDANCY_LOST = TYPE.warning(
                        "RedundancyLost", "A Redis node or sentinel that was available is down or out of sync.")
                .waitsFor(PODS);
        Reason ROLLOUT_STALLED = TYPE.warning(
                "RolloutStalled",
                "A rolling update cannot continue, or has made no progress within the [progress deadline](rediscluster.md#stalled-updates).");
        Reason STEP_FAILED = TYPE.warning("StepFailed", "A planned step failed. The operator retries it.")
                .waitsFor(OPERATOR);
        Reason FAILOVER_IN_PROGRESS = TYPE.problem("FailoverInProgress", "The sentinels are promoting a replica.")
                .waitsFor(REDIS);
        Reason WAITING_FOR_FAILOVER = TYPE.warning(
                        "WaitingForFailover",
                        "A primary is not responding, and the operator is waiting for the automatic failover.")
                .waitsFor(REDIS);
        Reason WAITING_FOR_NODES = TYPE.warning(
                        "WaitingForNodes", "The operator cannot act safely until more Redis nodes respond or agree.")
                .waitsFor(PODS);
        Reason AMBIGUOUS_PRIMARY = TYPE.warning(
                "AmbiguousPrimary",
                "The operator cannot determine which Redis node has the current data. An administrator must decide.");
        Reason SENTINELS_DISAGREE = TYPE.warning(
                "SentinelsDisagree",
                "The sentinels monitor different primaries, and each primary may have unique data (split brain). An administrator must decide.");
        Reason PRIMARY_UNCONFIRMED = TYPE.warning(
                "PrimaryUnconfirmed",
                "A replica and most sentinels are unreachable, and may have [replaced the primary](resilience.md#partitions). Restore them, or approve the primary.");
        Reason DATA_AT_RISK = TYPE.warning(
                "DataAtRisk", "The next repair would erase the keys of a Redis node. An administrator must decide.");
        Reason TWO_HISTORIES = TYPE.warning(
                "TwoHistories",
                "Redis nodes from two unrelated clusters claim the same slots. An administrator must decide.");
        Reason PROMOTED_MANUALLY = TYPE.problem(
                "PromotedManually",
                "A Redis node took over its slots while the RedisCluster follows a source, for example with `CLUSTER FAILOVER TAKEOVER`.");
        Reason DUPLICATE_NODE_ID = TYPE.warning(
                "DuplicateNodeId",
                "Two pods have the same cluster node ID because a volume was copied. An administrator must decide.");
        Reason FOREIGN_NODE = TYPE.warning(
                "ForeignNode", "A Redis node that is not a pod of this RedisCluster has joined the cluster.");
        Reason SCALE_IN_REFUSED = TYPE.warning("ScaleInRefused", "The data would not fit into the remaining shards.")
                .stalls();
        Reason SLOTS_NOT_MOVABLE =
                TYPE.warning("SlotsNotMovable", "A key or the target Redis node blocks a slot migration.");
        Reason DISK_WRITES_FAILING =
                TYPE.warning("DiskWritesFailing", "A Redis node rejects writes because it cannot write to its volume.");
        Reason CLAIM_DELETED =
                TYPE.problem("ClaimDeleted", "A claim is being deleted. See the condition `VolumesDurable`.");
        Reason REPLACING_VOLUMES = TYPE.problem(
                        "ReplacingVolumes", "Volumes are being replaced. See the condition `VolumesDurable`.")
                .waitsFor(PODS);
        Reason AOF_REWRITE_PENDING = TYPE.problem(
                "AofRewritePending",
                "A write error on the volume of a Redis node has cleared, but its append-only file may not load until it has been rewritten.");
        Reason AOF_REWRITE_FAILING = TYPE.warning(
                "AofRewriteFailing",
                "The last rewrite of an append-only file has failed, usually for lack of space or memory. The file grows until the volume is full.");
        Reason APPEND_ONLY_DISABLED = TYPE.warning(
                "AppendOnlyDisabled",
                "A Redis node no longer writes its append-only file after `CONFIG SET appendonly no`. The operator turns the file on again if the rewrite has room.");
        Reason SNAPSHOTS_DISABLED = TYPE.warning(
                "SnapshotsDisabled",
                "The directive `save` of a Redis node was cleared, and its memory limit has no room for the fork of a snapshot.");
        Reason SYNC_LOOP = TYPE.warning(
                "SyncLoop", "A replica has started three full syncs without staying in sync with its primary.");
        Reason MEMORY_FULL = TYPE.warning(
                "MemoryFull", "A Redis node rejects writes because it reached `maxmemory` and cannot evict keys.");
        Reason TOO_FEW_REPLICAS = TYPE.warning(
                        "TooFewReplicas",
                        "A primary rejects writes because it has fewer connected replicas than `min-replicas-to-write`. A [migration](migrate.md#5-promote) causes this on purpose on its source.")
                .waitsFor(PODS);
        Reason MAX_CLIENTS_REACHED = TYPE.warning(
                "MaxClientsReached", "A Redis node rejects new connections because it reached `maxclients`.");
        Reason SCRIPT_RUNNING = TYPE.problem("ScriptRunning", "A long-running script or function blocks a Redis node.")
                .waitsFor(REDIS);
        Reason AS_EXPECTED = TYPE.isFalse("AsExpected", "No redundancy has been lost unexpectedly.");
        Reason RESHARDING =
                TYPE.isFalse("Resharding", "Shards are being added or removed, and every slot has its replicas.");
        Reason SCALING_IN = TYPE.isFalse("ScalingIn", "Pods are being removed as requested.");
    }

    interface VolumesDurable {
        ConditionType TYPE = goodIfTrue(
                "VolumesDurable",
                "Present only while persistence is being added, or the PersistentVolumeClaim of a Redis pod is being deleted. Kubernetes removes such a claim as soon as the pod is gone.");
        Reason ADDING_PERSISTENCE = TYPE.problem(
                        "AddingPersistence", "Not all Redis pods have a complete file on a volume yet.")
                .waitsFor(PODS);
        Reason CLAIM_DELETED = TYPE.warning(
                "ClaimDeleted",
                "The volume may hold the only copy of its data. The operator does not restart the pod without an approval.");
        Reason REPLACING_VOLUMES = TYPE.warning(
                "ReplacingVolumes",
                "The operator gives each affected pod a new volume, and the pod copies its data from another Redis node.");
    }

    interface TopologyHealthy {
        ConditionType TYPE = goodIfTrue("TopologyHealthy", "Whether the topology matches the spec.")
                .unlisted();
        Reason COMPLETE = TYPE.isTrue("Complete", "Every Redis node has its intended role.");
        Reason INCOMPLETE =
                TYPE.isFalse("Incomplete", "The topology differs from the spec. The message lists the differences.");
    }

    interface ConfigurationApplied {
        ConditionType TYPE = goodIfTrue("ConfigurationApplied", "Whether all pods run with the current spec.")
                .blocking();
        Reason APPLIED = TYPE.isTrue("Applied", "All pods run with the configuration of the current generation.");
        Reason ROLLING_OUT = TYPE.isFalse("RollingOut", "Some pods still run with the previous configuration.");
        Reason TLS_PENDING = TYPE.problem("TlsPending", "Redis still accepts connections that `spec.tls` forbids.")
                .waitsFor(PODS);
        Reason RESTART_NEEDS_APPROVAL = TYPE.warning(
                        "RestartNeedsApproval", "A required restart could lose data and requires approval.")
                .stalls();
        Reason UNREADABLE = TYPE.warning(
                        "Unreadable",
                        "The operator cannot read a value of the spec. The message names the field, and the previous spec stays in effect.")
                .stalls();
        Reason CHANGING_MODE = TYPE.problem(
                        "ChangingMode",
                        "The RedisCluster is changing from Standalone to Sentinel mode. Replicas are added when the sentinels and the first Redis pod are prepared, and that pod has room for a fork.")
                .waitsFor(PODS);
        Reason MEMORY_NEEDS_APPROVAL = TYPE.warning(
                        "MemoryNeedsApproval",
                        "A lower `maxmemory` or another eviction policy would make Redis reject writes, or evict the locks, counters or jobs of a policy, and requires approval. So do the first replicas, if the only copy has no room for a fork.")
                .stalls();
        Reason RESIZE_PENDING = TYPE.warning(
                "ResizePending",
                "Kubernetes cannot give a Redis pod the requested CPU or memory. The pod keeps running with its resources.");
        Reason MAINTENANCE_PENDING = TYPE.isFalse(
                        "MaintenancePending", "The change is waiting for the maintenance window.")
                .mayLast();
        Reason ROLLOUT_FAILED = TYPE.warning(
                        "RolloutFailed", "Pods failed with the new template, and the operator rolled the change back.")
                .stalls();
        Reason PODS_FAILING = TYPE.warning("PodsFailing", "Pods cannot start.");
        Reason PODS_MISSING = TYPE.problem(
                        "PodsMissing",
                        "Some pods have not been created, or wait for a Kubernetes node, as during a drain.")
                .waitsFor(PODS);
        Reason NODES_UNREACHABLE = TYPE.problem(
                        "NodesUnreachable",
                        "The operator cannot connect to a running Redis node, which may still have the previous configuration.")
                .waitsFor(REDIS);
        Reason POD_REJECTED = TYPE.warning(
                "PodRejected",
                "Admission rejects a Redis or sentinel pod, or would reject its replacement. The message quotes the rejection.");
        Reason MAX_MEMORY_LOWERED = TYPE.problem(
                "MaxMemoryLowered",
                "The memory limit from the namespace is too low for `maxMemory`, so Redis runs with a lower value.");
        Reason REFUSED = TYPE.problem("Refused", "Redis or the operator rejected `spec.config` or `spec.podTemplate`.")
                .event(ClusterEvent.CONFIGURATION_REFUSED)
                .stalls();
        Reason APPLY_FAILED = TYPE.problem(
                        "ApplyFailed", "Applying the spec failed. The operator retries automatically.")
                .waitsFor(OPERATOR);
        Reason APPLY_REFUSED = TYPE.warning(
                        "ApplyRefused",
                        "The API server rejected an object that the spec requires. The other objects are applied.")
                .stalls();
        Reason NAME_TAKEN = TYPE.warning("NameTaken", "An unrelated object has a name that the RedisCluster needs.")
                .stalls();
        Reason SECRET_MISSING = TYPE.warning("SecretMissing", "The password Secret or its key does not exist.");
        Reason SECRETS_LOST = TYPE.warning(
                        "SecretsLost",
                        "Generated Secrets were deleted, and only the running pods still have their content.")
                .stalls();
        Reason SECRET_NOT_ALLOWED = TYPE.warning(
                        "SecretNotAllowed", "A referenced Secret lacks the label `redtier.io/use=allowed`.")
                .stalls();
        Reason PASSWORD_REFUSED = TYPE.warning(
                        "PasswordRefused",
                        "The user-provided password has leading or trailing spaces, or contains control characters.")
                .stalls();
        Reason CERTIFICATE_REFUSED = TYPE.warning(
                        "CertificateRefused",
                        "The user-provided certificate is unusable, or its issuer is not allowed.")
                .stalls();
        Reason VOLUMES_MISSING = TYPE.problem("VolumesMissing", "Some PersistentVolumeClaims have no volume.");
        Reason REPLACING_CLAIMS = TYPE.problem(
                        "ReplacingClaims", "Unbound PersistentVolumeClaims are being recreated from the spec.")
                .waitsFor(PODS);
        Reason CLAIMS_NOT_REPLACED = TYPE.problem(
                "ClaimsNotReplaced", "Unbound PersistentVolumeClaims could not be recreated. The operator retries.");
        Reason RESIZING_VOLUMES =
                TYPE.problem("ResizingVolumes", "Volumes are being expanded.").waitsFor(PODS);
        Reason VOLUMES_NOT_RESIZED = TYPE.warning("VolumesNotResized", "The API server rejected the volume expansion.")
                .stalls();
        Reason VOLUMES_OF_ANOTHER_CLASS = TYPE.problem(
                        "VolumesOfAnotherClass",
                        "Retained volumes are in use although their StorageClass differs from the spec.")
                .mayLast();
        Reason VOLUMES_OF_ANOTHER_CLUSTER = TYPE.warning(
                        "VolumesOfAnotherCluster",
                        "Persistence is not added, because that would overwrite the volumes of an earlier RedisCluster.")
                .stalls();
        Reason VOLUMES_OF_ANOTHER_MODE = TYPE.problem(
                        "VolumesOfAnotherMode",
                        "Retained volumes contain data from a RedisCluster with a different mode.")
                .stalls();
        Reason PAUSED = TYPE.problem("Paused", "`spec.paused` is set.").mayLast();
    }

    interface UsersApplied {
        ConditionType TYPE = goodIfTrue("UsersApplied", "Whether every Redis node has all ACL users.")
                .blocking();
        Reason APPLIED = TYPE.isTrue("Applied", "Every Redis node has all users.");
        Reason NODES_MISSING = TYPE.problem(
                        "NodesMissing",
                        "Some Redis nodes do not exist or do not respond. They get the users when they respond.")
                .waitsFor(PODS);
        Reason REFUSED = TYPE.problem("Refused", "A user has a reserved name, or Redis rejected its ACL rules.")
                .event(ClusterEvent.USER_REFUSED);
        Reason SECRET_MISSING =
                TYPE.warning("SecretMissing", "The password Secret of a user, or its key, does not exist.");
        Reason SECRET_NOT_ALLOWED = TYPE.warning(
                "SecretNotAllowed", "The password Secret of a user lacks the label `redtier.io/use=allowed`.");
        Reason PASSWORD_REFUSED = TYPE.warning(
                "PasswordRefused",
                "The password of a user has leading or trailing spaces, or contains control characters.");
        Reason PAUSED = TYPE.problem("Paused", "`spec.paused` is set.").mayLast();
    }
}
