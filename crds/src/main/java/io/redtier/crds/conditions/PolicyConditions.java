package io.redtier.crds.conditions;

import static io.redtier.crds.conditions.ConditionType.badIfTrue;
import static io.redtier.crds.conditions.ConditionType.goodIfTrue;

import io.redtier.crds.conditions.EventReasons.PolicyEvent;

/** The conditions of a CachePolicy or RateLimitPolicy. */
public interface PolicyConditions {

    interface Accepted {
        ConditionType TYPE = goodIfTrue("Accepted", "Whether the operator accepts the policy.");
        Reason ACCEPTED = TYPE.isTrue("Accepted", "The policy is valid.");
        Reason INVALID = TYPE.problem("Invalid", "A value is invalid in a way that the schema cannot check.")
                .stalls();
        Reason QUOTA_EXCEEDED = TYPE.problem(
                        "QuotaExceeded", "The namespace has more policies than the operator allows.")
                .stalls();
        Reason TARGET_NOT_FOUND = TYPE.problem(
                "TargetNotFound",
                "A workload or route does not exist in the policy's namespace, or the operator cannot read that kind of route.");
        Reason CLUSTER_NOT_FOUND = TYPE.problem("ClusterNotFound", "The RedisCluster or ExternalRedis does not exist.");
        Reason NOT_ALLOWED = TYPE.problem(
                        "NotAllowed",
                        "The RedisCluster or ExternalRedis does not allow policies from this namespace, or not with this key prefix.")
                .stalls();
        Reason UNSAFE_EVICTION = TYPE.problem(
                        "UnsafeEviction", "The Redis could evict keys that this policy must keep.")
                .stalls();
        Reason PERSISTENCE_REQUIRED = TYPE.problem(
                        "PersistenceRequired",
                        "The policy has a queue or a write-behind cache, but its Redis has no append-only file, or does not report one.")
                .stalls();
        Reason COMMAND_MISSING = TYPE.problem(
                        "CommandMissing",
                        "The policy has an entry that needs `TIME`, which the scripts of its ExternalRedis cannot call.")
                .stalls();
        Reason CONFLICTED = TYPE.problem("Conflicted", "Another policy uses the same key prefix or entry name.")
                .stalls();
        Reason WAITING_FOR_PROMOTION = TYPE.problem(
                "WaitingForPromotion",
                "The RedisCluster still follows its source. The policy takes effect after the [promotion](migrate.md#how-policies-move).");
        Reason WAITING_FOR_REVOCATION = TYPE.problem(
                "WaitingForRevocation",
                "The operator is revoking the permissions of the key prefix's [previous owner](policies.md#when-a-prefix-changes-owner).");
        Reason SOURCE_STILL_IN_USE = TYPE.problem(
                        "SourceStillInUse",
                        "The policy would move locks, queues or write-behind caches to a copy, but a policy of the same workload still uses the source.")
                .stalls();
    }

    interface Enforced {
        ConditionType TYPE = goodIfTrue("Enforced", "Whether all instances of the workloads apply the current policy.");
        Reason ENFORCED = TYPE.isTrue("Enforced", "All live instances have loaded the policy.")
                .event(PolicyEvent.POLICY_ENFORCED);
        Reason CREDENTIALS_READY = TYPE.isTrue(
                        "CredentialsReady",
                        "The policy has only a `keyPrefix`, and Redis accepts the credentials in the binding Secret. No instance has to report.")
                .event(PolicyEvent.POLICY_ENFORCED);
        Reason NOT_ACCEPTED = TYPE.problem(
                "NotAccepted",
                "The current version of the policy is not accepted; see the condition `Accepted`. An earlier version may still be in effect.");
        Reason WAITING_FOR_PROMOTION = TYPE.problem(
                "WaitingForPromotion",
                "The current version of the policy waits for the promotion of its RedisCluster. An earlier version may still be in effect.");
        Reason PUBLISH_REFUSED = TYPE.warning(
                "PublishRefused",
                "The policy document or binding Secret could not be published. The operator retries.");
        Reason CLUSTER_NOT_READY = TYPE.warning("ClusterNotReady", "The referenced Redis is not ready.");
        Reason INSTANCES_TOO_OLD = TYPE.warning(
                "InstancesTooOld", "Some instances run a library or sidecar before 1.4.0, which is not supported.");
        Reason SERVICE_NOT_READY = TYPE.problem(
                "ServiceNotReady", "The rate limit service has no ready pod; see the condition `ServiceReady`.");
        Reason NOT_YET_LOADED =
                TYPE.problem("NotYetLoaded", "Some instances have not loaded the current revision yet.");
        Reason NOT_REPORTED = TYPE.isUnknown("NotReported", "No instance of a workload reports its state.");
        Reason SCALED_TO_ZERO = TYPE.isUnknown(
                "ScaledToZero", "All workloads are scaled to zero. The policy is published for their next pods.");
    }

    interface ServiceReady {
        ConditionType TYPE = goodIfTrue(
                "ServiceReady",
                "Whether the rate limit service of the namespace is running. Present while a RateLimitPolicy is in effect for routes.");
        Reason PODS_READY = TYPE.isTrue("PodsReady", "At least one pod is ready.");
        Reason NO_READY_PODS = TYPE.problem("NoReadyPods", "No pod is ready yet.");
        Reason POD_REJECTED = TYPE.warning(
                "PodRejected",
                "The API server rejects new pods, for example because of a quota. The message quotes the rejection.");
        Reason OBJECT_REJECTED = TYPE.warning(
                "ObjectRejected",
                "The API server rejects the Deployment, Service, NetworkPolicy or PodDisruptionBudget, or another object has that name.");
    }

    interface GatewayConnected {
        ConditionType TYPE = goodIfTrue(
                "GatewayConnected",
                "Whether a gateway has called the rate limit service. Present while a RateLimitPolicy is in effect for routes.");
        Reason CALLED = TYPE.isTrue(
                "Called", "A gateway has called at least once for a request to one of the policy's routes.");
        Reason NO_CALLS_YET = TYPE.problem(
                "NoCallsYet", "No gateway has called for the policy's routes, so no request is limited there.");
        Reason INVALID_CALLS = TYPE.problem(
                "InvalidCalls", "A gateway calls the service incorrectly, for example without forwarding headers.");
    }

    interface AncestorsOmitted {
        ConditionType TYPE = badIfTrue(
                "AncestorsOmitted", "Present while `status.ancestors` cannot list every ancestor of the policy.");
        Reason TOO_MANY_ANCESTORS = TYPE.problem(
                "TooManyAncestors",
                "Gateway API allows 16 entries. The message names the omitted ancestors, for which the policy still applies.");
    }

    interface NotIntercepted {
        ConditionType TYPE = badIfTrue(
                        "NotIntercepted", "Present while requests bypass the sidecar that the pods request.")
                .degrades();
        Reason NOT_INJECTED = TYPE.problem("NotInjected", "Pods are running without the sidecar.");
        Reason TARGET_PORT_IS_NUMBER = TYPE.problem(
                "TargetPortIsNumber",
                "A Service has a numeric `targetPort`, so it sends requests directly to the app.");
    }

    interface Suspended {
        ConditionType TYPE = badIfTrue("Suspended", "Present while the policy is suspended or resuming.");
        Reason SPEC_SUSPEND = TYPE.problem("SpecSuspend", "`spec.suspend` is true.");
        Reason RESUMING = TYPE.isFalse(
                "Resuming", "The caches were purged, and are purged again when all instances have resumed.");
    }

    interface PathsNeverMatch {
        ConditionType TYPE = badIfTrue("PathsNeverMatch", "Present while a path pattern cannot match as intended.");
        Reason FOREIGN_SYNTAX =
                TYPE.problem("ForeignSyntax", "A pattern uses a path syntax that Redtier does not support.");
    }

    interface ClientsCountAsOne {
        ConditionType TYPE =
                badIfTrue("ClientsCountAsOne", "Present while different clients share one rate limit counter.");
        Reason PROXY_NOT_TRUSTED = TYPE.problem(
                "ProxyNotTrusted",
                "The clients are behind a proxy that is not listed in the annotation `redtier.io/trusted-proxies`"
                        + " or, in Spring Boot and Quarkus, the property `redtier.filter.trusted-proxies`.");
    }

    interface CredentialsExposed {
        ConditionType TYPE = badIfTrue(
                "CredentialsExposed", "Present while a limit counts by a credential that is not marked as secret.");
        Reason KEY_PART_NOT_SECRET = TYPE.problem(
                "KeyPartNotSecret",
                "A key part reads a header such as `Authorization` or `X-API-Key`, and lacks `secret: true`.");
    }

    interface InstancesDegraded {
        ConditionType TYPE = badIfTrue(
                "InstancesDegraded",
                "Present while an instance reports that it cannot use a Redis node of the policy.");
        Reason REDIS_NODE_UNUSABLE =
                TYPE.problem("RedisNodeUnusable", "The message names the instances, the Redis nodes and the causes.");
    }

    interface IssuerKeysUnavailable {
        ConditionType TYPE = badIfTrue(
                "IssuerKeysUnavailable", "Present while an instance cannot load the public keys of a token issuer.");
        Reason KEYS_NOT_LOADED = TYPE.problem(
                "KeysNotLoaded",
                "The last download failed, or the key set has no usable key. After a failed download, the instance keeps using the keys that it has.");
    }

    interface ResponsesNotCached {
        ConditionType TYPE = badIfTrue(
                "ResponsesNotCached",
                "Present while sidecars do not cache responses to requests that may identify a user.");
        Reason NOT_MARKED_BY_APP = TYPE.problem(
                "NotMarkedByApp",
                "Requests have cookies or identity headers, the app does not mark the responses as public, and the policy does not set `cacheMode`.");
        Reason UNKNOWN_HEADERS = TYPE.problem(
                "UnknownHeaders",
                "At least a tenth of a cache's requests miss because of a header that is not known to be neutral. The message names the headers.");
    }

    interface ValuesNotCached {
        ConditionType TYPE = badIfTrue(
                "ValuesNotCached", "Present while applications report values or keys that they cannot cache.");
        Reason NOT_STORABLE = TYPE.problem("NotStorable", "The message names the caches and the causes.");
    }

    interface QueuesNotDeclared {
        ConditionType TYPE = badIfTrue(
                "QueuesNotDeclared",
                "Present while a worker waits for a queue that no policy of its workload declares.");
        Reason UNKNOWN_QUEUE = TYPE.problem(
                "UnknownQueue",
                "The pod annotation `redtier.io/job-queues` names the queue, so the pods get none of its jobs.");
    }

    interface CachesNotEmptied {
        ConditionType TYPE = badIfTrue(
                "CachesNotEmptied",
                "Present while the purge requested with `redtier.io/empty`, or the purge after an automatic recovery, cannot be performed.");
        Reason NOT_ACCEPTED =
                TYPE.problem("NotAccepted", "No cache of the policy is active; see the condition `Accepted`.");
        Reason UNKNOWN_CACHE =
                TYPE.problem("UnknownCache", "The annotation names a cache that the policy does not have.");
        Reason INVALID_TAG = TYPE.problem(
                "InvalidTag",
                "The annotation names a tag that is empty, too long, or contains whitespace or control characters.");
        Reason TAGS_NOT_ENABLED =
                TYPE.problem("TagsNotEnabled", "The annotation names tags, but no cache of the policy enables tags.");
        Reason CLUSTER_NOT_READY = TYPE.problem("ClusterNotReady", "The Redis that stores the cache is unavailable.");
        Reason RECOVERY_PURGE_FAILED = TYPE.problem(
                "RecoveryPurgeFailed",
                "The [purge after an automatic recovery](policies.md#after-an-automatic-recovery) failed, so caches can serve outdated values. The operator retries.");
    }
}
