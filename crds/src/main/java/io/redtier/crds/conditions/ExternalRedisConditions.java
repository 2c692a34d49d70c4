package io.redtier.crds.conditions;

import static io.redtier.crds.conditions.ConditionType.goodIfTrue;

/** The conditions of an ExternalRedis. */
public interface ExternalRedisConditions {

    interface ExternalReady {
        ConditionType TYPE = goodIfTrue(
                "Ready", "Whether the server is reachable, runs in the configured mode and has a supported version.");
        Reason REACHABLE = TYPE.isTrue("Reachable", "The server responds and is usable.");
        Reason UNREACHABLE = TYPE.warning("Unreachable", "The host name does not resolve, or the connection fails.");
        Reason ADDRESS_NOT_ALLOWED = TYPE.warning(
                "AddressNotAllowed", "The host resolves to an address that the operator is not allowed to connect to.");
        Reason NOT_ALLOWED = TYPE.warning(
                "NotAllowed",
                "The server is a RedisCluster whose `spec.access` does not allow the namespaces of this ExternalRedis.");
        Reason SECRET_MISSING = TYPE.warning("SecretMissing", "A referenced Secret is missing or cannot be used.");
        Reason PASSWORD_NEEDED =
                TYPE.warning("PasswordNeeded", "The server requires a password, and none is configured.");
        Reason NO_PASSWORD_NEEDED =
                TYPE.warning("NoPasswordNeeded", "A password is configured, but the server's default user has none.");
        Reason WRONG_PASSWORD = TYPE.warning("WrongPassword", "The server rejected the credentials.");
        Reason REFUSED = TYPE.warning("Refused", "The server rejected a command from the operator.");
        Reason USERS_REFUSED = TYPE.warning(
                "UsersRefused", "The credentials lack the permission to create the required ACL users for workloads.");
        Reason TLS_NEEDED = TYPE.warning("TlsNeeded", "The server uses TLS, but `spec.tls` does not enable it.");
        Reason NO_TLS = TYPE.warning("NoTls", "TLS is configured, but the server does not use it.");
        Reason TLS_FAILED = TYPE.warning("TlsFailed", "The server aborted the TLS handshake.");
        Reason CERTIFICATE_REFUSED =
                TYPE.warning("CertificateRefused", "The server's certificate failed verification.");
        Reason WRONG_MODE =
                TYPE.warning("WrongMode", "The server does not run in the mode that `spec.mode` specifies.");
        Reason NO_PRIMARY = TYPE.warning("NoPrimary", "The address is a replica, which accepts no writes.");
        Reason UNKNOWN_PRIMARY = TYPE.warning(
                "UnknownPrimary", "The sentinels do not monitor a primary named `spec.sentinel.primaryName`.");
        Reason CLUSTER_DOWN = TYPE.warning("ClusterDown", "The Redis Cluster reports that it is down.");
        Reason VERSION_TOO_OLD = TYPE.warning("VersionTooOld", "The server version is not supported.");
    }

    interface WorkloadsIsolated {
        ConditionType TYPE = goodIfTrue("WorkloadsIsolated", "Whether each workload can access only its own keys.");
        Reason OWN_USERS = TYPE.isTrue("OwnUsers", "Each workload has a dedicated ACL user.");
        Reason SHARED_LOGIN = TYPE.warning("SharedLogin", "All workloads share the user-provided credentials.");
        Reason NO_PASSWORD =
                TYPE.warning("NoPassword", "The server requires no password, so any client can access all keys.");
    }

    interface KeepsKeys {
        ConditionType TYPE = goodIfTrue("KeepsKeys", "Whether the server keeps all keys when its memory is full.");
        Reason NO_EVICTION = TYPE.isTrue("NoEviction", "The eviction policy is `noeviction`, so locks are safe.");
        Reason MAY_EVICT = TYPE.warning(
                "MayEvict", "The server can evict keys. It is suitable for caches, but not for locks or queues.");
        Reason NOT_REPORTED = TYPE.isUnknown(
                "NotReported", "The server does not report its eviction policy. Set `spec.declared.evictionPolicy`.");
    }

    interface ScriptsSupported {
        ConditionType TYPE =
                goodIfTrue("ScriptsSupported", "Whether scripts can call the commands that Redtier needs.");
        Reason SUPPORTED = TYPE.isTrue("Supported", "The operator has found no restriction.");
        Reason NO_TIME = TYPE.warning(
                "NoTime",
                "Scripts cannot call `TIME`, so only [some features](external-redis.md#commands-in-scripts) work.");
        Reason MEMORY_HIDDEN = TYPE.warning(
                "MemoryHidden",
                "Scripts cannot read the memory usage with `INFO`, so caches leave no [reserve](memory-usage.md#the-reserve).");
    }
}
