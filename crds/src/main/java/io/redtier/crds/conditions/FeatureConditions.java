package io.redtier.crds.conditions;

import static io.redtier.crds.conditions.ConditionType.badIfTrue;
import static io.redtier.crds.conditions.ConditionType.goodIfTrue;
import static io.redtier.crds.conditions.Reason.Actor.USER;
import static io.redtier.crds.conditions.Reason.Actor.WINDOW;

/** The conditions that the individual features of a RedisCluster report. */
public interface FeatureConditions {

    interface PasswordSecretsAllowed {
        ConditionType TYPE =
                goodIfTrue("PasswordSecretsAllowed", "Whether the Secrets referenced in `spec.auth` can be used.");
        Reason ALLOWED = TYPE.isTrue("Allowed", "All referenced Secrets can be used.");
        Reason ADOPTING = TYPE.isUnknown(
                "Adopting", "The RedisCluster is adopting existing objects, and has not checked the Secrets yet.");
        Reason SECRET_NOT_ALLOWED = TYPE.warning(
                "SecretNotAllowed",
                "A Secret lacks the label `redtier.io/use=allowed`. The previous passwords stay in use.");
    }

    interface PasswordSecretAtRisk {
        ConditionType TYPE = badIfTrue(
                "PasswordSecretAtRisk",
                "Present while a Secret in `spec.auth` belongs to another Helm release. The condition is only a warning.");
        Reason OTHER_HELM_RELEASE = TYPE.warning(
                "OtherHelmRelease", "Uninstalling that release deletes the Secret. Copy the password to a new Secret.");
    }

    interface BindingRestricted {
        ConditionType TYPE = goodIfTrue(
                        "BindingRestricted",
                        "Whether the binding Secret contains a user without administrative permissions.")
                .unlisted();
        Reason CLIENT = TYPE.isTrue("Client", "The Secret contains the restricted user for apps.");
        Reason NOT_APPLIED = TYPE.isFalse("NotApplied", "The Secret does not contain the restricted user yet.");
        Reason ADMINISTRATOR = TYPE.isFalse(
                "Administrator", "The Secret contains the administrator, as `spec.auth.bindingUser` requests.");
        Reason BINDING_UNRESTRICTED = TYPE.warning(
                "BindingUnrestricted",
                "The Secret contains the default user with all permissions, and `spec.auth.bindingUser` is not set.");
    }

    interface NetworkIsolated {
        ConditionType TYPE = goodIfTrue("NetworkIsolated", "Whether a NetworkPolicy restricts access to the pods.");
        Reason APPLIED = TYPE.isTrue(
                "Applied",
                "The NetworkPolicy matches `spec.access`. It takes effect only if the network plugin enforces NetworkPolicies.");
        Reason NOT_APPLIED = TYPE.problem("NotApplied", "The NetworkPolicy has not been created yet.");
        Reason OUTDATED = TYPE.problem("Outdated", "The NetworkPolicy allows other clients than `spec.access` does.");
        Reason DISABLED = TYPE.isFalse("Disabled", "`spec.networkPolicy.enabled` is false.");
        Reason NETWORK_OPEN = TYPE.warning(
                "NetworkOpen",
                "The RedisCluster has no NetworkPolicy, and its spec does not set `spec.networkPolicy.enabled`.");
    }

    interface PodsSpread {
        ConditionType TYPE = goodIfTrue(
                "PodsSpread",
                "Whether any one Kubernetes node can fail without a loss of data or of automatic failover. Present with replicas or sentinels. While a pod is not ready, the condition is present only if it is False.");
        Reason SEVERAL_NODES = TYPE.isTrue(
                "SeveralNodes",
                "Without any one Kubernetes node, a copy of all data and a majority for the failover remain.");
        Reason ONE_NODE =
                TYPE.warning("OneNode", "One Kubernetes node runs all copies of some data, or all sentinels.");
        Reason MAJORITY_ON_ONE_NODE = TYPE.warning(
                "MajorityOnOneNode",
                "Without one Kubernetes node, the sentinels would lack their quorum or majority, or the primaries of a Redis Cluster would lack their majority. In Sentinel mode, a [partition](resilience.md#partitions) can also lose the writes of clients on that node.");
    }

    interface ZoneLocalReads {
        ConditionType TYPE = goodIfTrue(
                "ZoneLocalReads",
                "Whether reads can [stay in the client's zone](networking.md#zone-local-reads). Present with `spec.replicaReads: PreferSameZone`.");
        Reason ZONES_KNOWN = TYPE.isTrue("ZonesKnown", "The zone of every scheduled Redis pod is known.");
        Reason ZONE_UNKNOWN = TYPE.warning(
                "ZoneUnknown", "The Kubernetes node of a Redis pod has no zone label, or the operator cannot read it.");
    }

    interface CertificatesValid {
        ConditionType TYPE =
                goodIfTrue("CertificatesValid", "Whether the TLS certificates are valid and in use. Present with TLS.");
        Reason VALID = TYPE.isTrue("Valid", "All pods use the current certificate.");
        Reason RENEWING = TYPE.problem("Renewing", "A new certificate is being distributed to the pods.");
        Reason CHANGING_CA =
                TYPE.problem("ChangingCa", "The current certificates stay in use until the new CA is trusted.");
        Reason EXPIRING = TYPE.warning("Expiring", "The certificate has expired or expires soon.");
        Reason INVALID = TYPE.problem("Invalid", "The certificate is unusable.");
    }

    interface BackupHealthy {
        ConditionType TYPE =
                goodIfTrue("BackupHealthy", "Whether scheduled backups succeed. Present with `spec.backup`.");
        Reason VERIFIED = TYPE.isTrue("Verified", "A verified backup exists, and no backup is overdue.");
        Reason NOT_DUE_YET = TYPE.isUnknown("NotDueYet", "The first backup is not due yet.");
        Reason SUSPENDED = TYPE.isUnknown("Suspended", "`spec.backup.suspend` is set.");
        Reason OVERDUE = TYPE.warning("Overdue", "No backup has succeeded since the last one was due.");
        Reason SCHEDULE_INVALID = TYPE.warning("ScheduleInvalid", "The schedule or its time zone is invalid.");
        Reason DEFINITION_MISSING = TYPE.warning("DefinitionMissing", "The RedisBackup CRD is not installed.");
        Reason NOT_ALLOWED =
                TYPE.warning("NotAllowed", "The API server does not allow the operator to manage RedisBackups.");
    }

    interface BackupRestored {
        ConditionType TYPE =
                goodIfTrue("Restored", "Whether the backup has been restored. Present with `spec.restoreFrom`.");
        Reason RESTORED = TYPE.isTrue("Restored", "The backup is completely loaded.");
        Reason WAITING = TYPE.problem("Waiting", "The pods do not exist yet.");
        Reason READING =
                TYPE.problem("Reading", "The operator is reading the backup's metadata, or checking plain RDB files.");
        Reason LOADING = TYPE.problem("Loading", "The pods are loading the keys.");
        Reason BLOCKED = TYPE.warning(
                "Blocked", "Another problem prevents the restore from continuing. The message names the problem.");
        Reason BACKUP_UNUSABLE =
                TYPE.warning("BackupUnusable", "The backup that `spec.restoreFrom` references cannot be used.");
        Reason BACKUP_UNREADABLE = TYPE.warning(
                "BackupUnreadable", "The backup files cannot be read. The operator retries automatically.");
        Reason OTHER_MODE = TYPE.warning(
                "OtherMode",
                "The backup is from a RedisCluster with a different mode, or the RDB files need a different mode.");
        Reason TOO_LARGE = TYPE.warning("TooLarge", "The backup does not fit into the memory of the Redis nodes.");
        Reason NOT_RESTORED = TYPE.warning(
                "NotRestored", "The RedisCluster has `spec.restoreFrom`, but has started without the backup.");
        Reason PAUSED = TYPE.problem("Paused", "`spec.paused` is set.");
    }

    interface MaintenancePending {
        ConditionType TYPE = badIfTrue(
                "MaintenancePending",
                "Whether changes are waiting for the maintenance window. Present with `spec.maintenanceWindow`.");
        Reason WAITING = TYPE.problem("Waiting", "Disruptive changes are postponed until the window opens.")
                .normalEvent("MaintenancePending")
                .waitsFor(WINDOW);
        Reason NOTHING_WAITS = TYPE.isFalse("NothingWaits", "No change is postponed.");
        Reason WINDOW_INVALID = TYPE.warning(
                        "WindowInvalid",
                        "The schedule or time zone of the window is invalid. The status is True if changes are postponed.")
                .eitherStatus();
    }

    interface FleetRolloutPending {
        ConditionType TYPE = badIfTrue(
                "FleetRolloutPending",
                "Whether a pod template that the operator itself has changed is waiting. Present until all pods have that template.");
        Reason ROLLING_OUT = TYPE.isFalse(
                        "RollingOut",
                        "The RedisCluster is rolling, and counts toward the chart value `rollouts.maxConcurrent`.")
                .normalEvent("FleetRolloutStarted");
        Reason QUEUED = TYPE.problem("Queued", "The maximum number of RedisClusters is rolling.")
                .normalEvent("FleetRolloutQueued");
        Reason POSTPONED = TYPE.isTrue(
                "Postponed",
                "The change waits for what `ConfigurationApplied` reports, such as an approval or the maintenance window.");
        Reason WAITING_FOR_HEALTH =
                TYPE.isTrue("WaitingForHealth", "The change waits until the RedisCluster is healthy.");
        Reason HALTED = TYPE.warning(
                        "FleetRolloutHalted",
                        "A rolling update has failed. No other starts until an administrator continues.")
                .waitsFor(USER);
        Reason FAILED = TYPE.warning(
                "FleetRolloutFailed", "The rolling update of this RedisCluster was rolled back, or has stalled.");
    }

    interface VersionUpdated {
        ConditionType TYPE = goodIfTrue(
                "VersionUpdated",
                "Whether the automatic minor upgrade is complete. Present with `spec.maintenanceWindow.autoMinorUpgrade`.");
        Reason UP_TO_DATE = TYPE.isTrue("UpToDate", "The ConfigMap `redtier-versions` lists no newer version.");
        Reason WAITING_FOR_WINDOW =
                TYPE.isFalse("WaitingForWindow", "The upgrade is waiting for the maintenance window.");
        Reason WAITING_FOR_HEALTH =
                TYPE.isFalse("WaitingForHealth", "The upgrade is waiting for the RedisCluster to become healthy.");
        Reason WAITING_FOR_OTHERS = TYPE.isFalse(
                "WaitingForOthers",
                "The upgrade is waiting for the canary, or for other rolling updates that the operator causes.");
        Reason UPDATING = TYPE.isFalse("Updating", "Pods are being upgraded.");
        Reason CUSTOM_IMAGE = TYPE.problem(
                "CustomImage", "`autoMinorUpgrade` has no effect, because the RedisCluster sets `spec.image`.");
        Reason TAKEN_BACK = TYPE.warning("TakenBack", "The upgrade failed and was rolled back.");
        Reason CATALOGUE_INVALID = TYPE.warning("CatalogueInvalid", "The ConfigMap `redtier-versions` is invalid.");
    }

    interface AutoscalingActive {
        ConditionType TYPE = goodIfTrue(
                "AutoscalingActive", "Whether the autoscaler controls the size. Present with `spec.autoscaling`.");
        Reason SCALING =
                TYPE.isTrue("Scaling", "The autoscaler is active. The message gives the load and the decision.");
        Reason NO_LOAD_YET = TYPE.isFalse("NoLoadYet", "The load has not been measured yet.");
        Reason DRY_RUN = TYPE.isFalse("DryRun", "Decisions are reported but not applied.");
        Reason OTHER_AUTOSCALER = TYPE.warning(
                "OtherAutoscaler",
                "Another autoscaler also scales the replicas, so the operator leaves their number unchanged.");
    }

    interface MetricsExported {
        ConditionType TYPE =
                goodIfTrue("MetricsExported", "Whether the exporters are running. Present with `spec.exporter`.");
        Reason RUNNING = TYPE.isTrue("Running", "Every Redis node has a ready exporter.");
        Reason STARTING = TYPE.problem("Starting", "Some exporters are not ready yet.");
        Reason EXPORTER_FAILING = TYPE.warning("ExporterFailing", "An exporter cannot start. Redis keeps serving.");
        Reason POD_REJECTED = TYPE.warning("PodRejected", "Admission rejects an exporter pod.");
        Reason POD_MONITOR_MISSING =
                TYPE.warning("PodMonitorMissing", "The requested PodMonitor could not be created.");
    }

    interface ExternallyReachable {
        ConditionType TYPE = goodIfTrue(
                "ExternallyReachable",
                "Whether clients outside Kubernetes can connect. Present with `spec.externalAccess`.");
        Reason REACHABLE = TYPE.isTrue("Reachable", "The gateway is ready at the address in the message.");
        Reason NO_ADDRESS = TYPE.problem("NoAddress", "The external address is not known yet.");
        Reason TLS_PENDING = TYPE.warning(
                        "TlsPending",
                        "`spec.tls` is not in effect yet, so no gateway is started. The status is `True` if an existing gateway serves without that protection.")
                .eitherStatus();
        Reason TLS_REQUIRED = TYPE.warning(
                "TlsRequired",
                "New external access needs `spec.tls`, which may have `enabled: false`. No Service is created.");
        Reason TLS_REMOVED = TYPE.warning(
                        "TlsRemoved",
                        "`spec.tls` was removed, but only `enabled: false` makes external access unencrypted. The status is `True` while the gateway keeps serving with TLS.")
                .eitherStatus();
        Reason NOT_CERTIFIED = TYPE.problem("NotCertified", "The TLS certificate is not valid for the external host.");
        Reason POD_REJECTED = TYPE.warning(
                        "PodRejected",
                        "Admission rejects a gateway pod. The status is `True` while another gateway pod is ready.")
                .eitherStatus();
        Reason ROLLOUT_STALLED = TYPE.warning(
                        "RolloutStalled",
                        "New gateway pods do not become ready. The status is `True`, because the old pods keep serving.")
                .eitherStatus();
        Reason NOT_READY = TYPE.problem("NotReady", "No gateway pod is ready.");
    }

    interface MemoryAtRisk {
        ConditionType TYPE = badIfTrue(
                "MemoryAtRisk",
                "Present while a container has too little [memory headroom](memory-usage.md#memory-limit), or too low a memory request.");
        Reason MAX_MEMORY_LOWERED = TYPE.warning(
                "MaxMemoryLowered",
                "The memory limit from the namespace is too low for `maxMemory`, so Redis runs with a lower value.");
        Reason OOM_KILLED = TYPE.warning(
                "OOMKilled", "A Redis, sentinel or exporter container was OOM-killed in the last 24 hours.");
        Reason LOW_HEADROOM =
                TYPE.warning("LowHeadroom", "`maxmemory` leaves too little of the memory limit for forks and buffers.");
        Reason REQUEST_TOO_LOW = TYPE.problem(
                "RequestTooLow",
                "`maxMemory` was raised above the [default memory request](resources.md#after-raising-maxmemory) of running Redis pods.");
    }

    interface VolumeAtRisk {
        ConditionType TYPE = badIfTrue(
                "VolumeAtRisk",
                "Present while the [volumes](storage.md#volumes) are too small for `maxmemory`. The condition is only a warning.");
        Reason VOLUME_TOO_SMALL = TYPE.problem(
                "VolumeTooSmall", "A rewrite or snapshot of a full Redis may not fit. Raise `persistence.size`.");
    }

    interface SmallBacklog {
        ConditionType TYPE = badIfTrue(
                "SmallBacklog",
                "Present while a Redis node keeps the server's default, and has less than half of the recommended [replication backlog](memory-usage.md#replication-buffers). The condition is only advice.");
        Reason SERVER_DEFAULT =
                TYPE.problem("ServerDefault", "Raise `maxmemory`, or set `repl-backlog-size` in `spec.config`.");
    }

    interface SlowScript {
        ConditionType TYPE =
                badIfTrue("SlowScript", "Present after a long-running script or function has blocked a Redis node.");
        Reason SCRIPT_FINISHED = TYPE.problem("ScriptFinished", "The script finished without being killed.");
        Reason SCRIPT_KILLED = TYPE.problem("ScriptKilled", "The operator killed the script.");
        Reason NODE_RESTARTED = TYPE.problem(
                "NodeRestarted",
                "The operator restarted the Redis node, because a script that has written data cannot be killed.");
        Reason SCRIPT_NOT_KILLED = TYPE.problem(
                "ScriptNotKilled",
                "The script has written data, and the Redis node has the only copy of its data. An administrator must decide whether to restart the node.");
    }

    interface InServiceMesh {
        ConditionType TYPE = goodIfTrue(
                        "InServiceMesh",
                        "Whether the pods are configured to join a service mesh. Without this condition, the pods follow the settings of their namespace.")
                .unlisted();
        Reason EXCLUDED = TYPE.isFalse("Excluded", "The pods opt out of Istio and Linkerd.");
        Reason ISTIO = TYPE.isTrue("Istio", "The pods request Istio's sidecar proxy.");
        Reason ISTIO_AMBIENT = TYPE.isTrue("IstioAmbient", "The pods request Istio's ambient mode.");
        Reason LINKERD = TYPE.isTrue("Linkerd", "The pods request Linkerd's proxy.");
    }

    interface Fencing {
        ConditionType TYPE = goodIfTrue(
                "IsolationFencing",
                "Whether an isolated primary rejects writes. Only in Sentinel mode, where it accepts them if this condition is absent.");
        Reason ENABLED = TYPE.isTrue(
                "Enabled",
                "A primary that has no replica, and reaches neither a majority of the sentinels nor the operator, rejects writes.");
        Reason DISABLED = TYPE.isFalse("Disabled", "An isolated primary accepts writes, which a failover discards.");
    }
}
