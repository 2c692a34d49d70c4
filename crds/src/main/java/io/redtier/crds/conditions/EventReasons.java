package io.redtier.crds.conditions;

import static io.redtier.crds.conditions.EventReason.normal;
import static io.redtier.crds.conditions.EventReason.warning;

/** The reasons of Events that are not named after a condition or its reason. */
public interface EventReasons {

    interface ClusterEvent {
        EventReason FORMED_CLUSTER = normal(
                "FormedCluster",
                "The RedisCluster has its first primary, or all slots are assigned for the first time.");
        EventReason READY = normal("Ready", "The RedisCluster became ready.");
        EventReason PRIMARY_ELECTED = normal(
                "PrimaryElected",
                "The operator promoted a Redis node to primary. A new, empty RedisCluster reports only `FormedCluster`.");
        EventReason PRIMARY_CONFIRMED = warning(
                "PrimaryConfirmed",
                "The operator kept the primary without a majority of the sentinels. Writes that only the unreachable pods hold will be discarded.");
        EventReason PRIMARY_CHANGED = normal("PrimaryChanged", "A different pod is now the primary.");
        EventReason WRITES_DISCARDED = warning(
                "WritesDiscarded",
                "A former primary copied its successor, and lost the writes that it had not replicated; or a shard with replicas or persistence returned empty. The message says what was lost, as far as that is known.");
        EventReason PLANNED_FAILOVER = normal("PlannedFailover", "The operator performed a switchover.");
        EventReason FAILOVER_STARTED = normal(
                "FailoverStarted",
                "The operator started a failover in Cluster mode, or lowered the sentinels' `downAfter` after a crash of the primary.");
        EventReason REPLICA_ATTACHED = normal(
                "ReplicaAttached", "Replicas are in sync with their primary. A new RedisCluster reports only `Ready`.");
        EventReason REPLICA_RELEASED = normal("ReplicaReleased", "A spare replica was reset and left the cluster.");
        EventReason POD_RESTARTED = normal("PodRestarted", "The operator restarted a pod.");
        EventReason KEYS_EVICTED = warning(
                "KeysEvicted",
                "A lower `maxmemory` or fewer shards make Redis evict keys. The message estimates their number.");
        EventReason RECOVERY_APPROVED = warning(
                "RecoveryApproved",
                "The operator granted an approval because of `spec.autoRecovery`. The message says which data is lost.");
        EventReason CACHE_LOST = warning(
                "CacheLost",
                "The operator restarted a Redis node whose keys existed nowhere else. The message gives their number.");
        EventReason POD_RESIZED = normal("PodResized", "A Redis pod got other CPU or memory without a restart.");
        EventReason SENTINEL_CONFIGURED =
                normal("SentinelConfigured", "A sentinel was configured to monitor the primary.");
        EventReason SENTINEL_RESET = normal("SentinelReset", "A sentinel was reset.");
        EventReason NODE_INTRODUCED = normal("NodeIntroduced", "A Redis node was added to the cluster.");
        EventReason NODE_FORGOTTEN = normal("NodeForgotten", "A Redis node was removed from the cluster's node table.");
        EventReason NODE_ERASED =
                normal("NodeErased", "The data of a Redis node was erased after an administrator approved it.");
        EventReason SLOTS_ASSIGNED = normal("SlotsAssigned", "Hash slots were assigned to a primary.");
        EventReason SLOT_MIGRATION_STARTED = normal("SlotMigrationStarted", "A slot migration started.");
        EventReason SLOTS_SETTLED = normal("SlotsSettled", "The operator resolved an interrupted slot migration.");
        EventReason KEY_CONFLICT = warning(
                "KeyConflict", "A slot migration found two values of a key, and kept one as `redtier-conflict:*`.");
        EventReason SLOTS_MOVED = normal("SlotsMoved", "Rebalancing is complete.");
        EventReason SCALED_OUT = normal("ScaledOut", "The autoscaler added shards or replicas.");
        EventReason SCALED_IN = normal("ScaledIn", "The autoscaler removed shards or replicas.");
        EventReason CONFIGURATION_SET = normal("ConfigurationSet", "Directives were changed on running Redis nodes.");
        EventReason USERS_CHANGED = normal(
                "UsersChanged",
                "ACL users were created, changed or deleted, or restored after a change on a running pod. An ExternalRedis also gets this Event.");
        EventReason PASSWORDS_ROTATED = normal("PasswordsRotated", "The operator rotated passwords.");
        EventReason PASSWORDS_REPLACED = warning(
                "PasswordsReplaced",
                "The operator replaced passwords whose Secrets were deleted. The previous passwords work during the overlap.");
        EventReason CONNECTIONS_CLOSED = normal(
                "ConnectionsClosed",
                "The previous passwords have expired, and the operator closed their users' connections.");
        EventReason ADOPTED = normal("Adopted", "The RedisCluster adopted objects that had no owner.");
        EventReason REQUEST_IGNORED = warning(
                "RequestIgnored",
                "An approval or another request is [void](velero.md#restored-requests-are-void), because it was restored with the RedisCluster.");
        EventReason CONFIGURATION_REFUSED =
                warning("ConfigurationRefused", "The condition `ConfigurationApplied` has the reason `Refused`.");
        EventReason USER_REFUSED = warning("UserRefused", "The condition `UsersApplied` has the reason `Refused`.");
    }

    interface PolicyEvent {
        EventReason POLICY_PUBLISHED =
                normal("PolicyPublished", "The operator published a new policy document for a workload.");
        EventReason POLICY_ENFORCED = normal("PolicyEnforced", "All instances have loaded the policy.");
        EventReason CACHES_EMPTIED = normal(
                "CachesEmptied",
                "Caches were purged as requested with `redtier.io/empty`, or after an automatic recovery.");
        EventReason PUT_VALUES_EVICTED = warning(
                "PutValuesEvicted",
                "The operator evicted values of a cache that has puts and no loads. If they are the only copy, set `onlyCopy: true`.");
        EventReason QUOTA_RESET =
                normal("QuotaReset", "The usage of a subject was reset as requested with `redtier.io/quota`.");
        EventReason DEAD_LETTERS_RETRIED =
                normal("DeadLettersRetried", "Dead letters were retried as requested with `redtier.io/queue`.");
        EventReason DEAD_LETTERS_DISCARDED =
                normal("DeadLettersDiscarded", "Dead letters were discarded as requested with `redtier.io/queue`.");
        EventReason DEAD_LETTERS_DELETED = warning(
                "DeadLettersDeleted", "A queue exceeded `maxDeadLetters`, so its oldest dead letters were deleted.");
        EventReason POD_EVICTED =
                normal("PodEvicted", "The operator evicted a pod that was running without its sidecar.");
        EventReason WORKLOAD_POLICY_REMOVED =
                normal("WorkloadPolicyRemoved", "The policy was removed from a workload's policy document.");
        EventReason FORMER_REDIS_IN_USE = normal(
                "FormerRedisInUse",
                "The policy moved to another Redis, and instances are finishing their work on the previous Redis.");
        EventReason WAITING_FOR_PROMOTION =
                normal("WaitingForPromotion", "The policy names a RedisCluster that still follows its source.");
        EventReason FORMER_REDIS_LEFT = warning(
                "FormerRedisLeft",
                "Jobs or write-behind changes remain in the previous Redis. They are processed when a policy with the same `keyPrefix` references that Redis again.");
        EventReason BACKLOG_LEFT_BEHIND = warning(
                "BacklogLeftBehind",
                "A [removed queue or write-behind cache](policies.md#removing-a-queue-or-a-write-behind-cache) has jobs, changes or dead letters in Redis, or the operator could not count them.");
        EventReason POLICY_REJECTED = warning("PolicyRejected", "The policy is not accepted.");
        EventReason POLICY_CONFLICT = warning("PolicyConflict", "The policy conflicts with another policy.");
        EventReason UNSAFE_EVICTION = warning(
                "UnsafeEviction",
                "The policy is accepted, but has a warning, for example that Redis can evict or lose its keys.");
        EventReason REDIS_KEY_LEFT = warning(
                "RedisKeyLeft",
                "The operator could not delete the policy document's key from Redis and stopped retrying.");
    }

    interface OperatorEvent {
        EventReason RECONCILE_FAILED = warning(
                "ReconcileFailed",
                "The operator cannot read or reconcile this object, and keeps trying. The message gives the cause.");
        EventReason NAMESPACE_INACCESSIBLE = warning(
                "NamespaceInaccessible",
                "A namespace in `watchNamespaces` does not exist, or the operator may not watch it.");
    }
}
