package io.redtier.crds.policy;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.crdv2.generator.v1.SchemaCustomizer;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import io.redtier.crds.ClusterRef;
import io.redtier.crds.MapLists;
import java.util.List;
import java.util.Map;
import lombok.Data;

/** What caches, locks and queues the selected workloads have. Every property is explained, with unit and default, by its description. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@SchemaCustomizer(value = MapLists.class, input = "targetRefs[group,kind,name]")
@Data
public class CachePolicySpec {

    @JsonPropertyDescription(
            "The RedisCluster that stores the data. Each cache, lock and queue can override this reference.")
    @Required
    private ClusterRef clusterRef;

    @JsonPropertyDescription("The workloads that the policy applies to, in the namespace of the policy.")
    @Required
    @Size(min = 1, max = 16)
    @ValidationRule(
            value = "!self.exists(t, " + RouteKind.T_IS_ROUTE + ")",
            message = "only a RateLimitPolicy can target a route or a Gateway; target the workload behind the route")
    private List<TargetRef> targetRefs;

    @JsonPropertyDescription(
            "Prefix of every Redis key of this policy, for example \"catalog:\". It must not overlap the prefix of "
                    + "another policy on the same RedisCluster. It can contain only letters, digits and . _ - / : and must end "
                    + "with a colon. A policy without caches, locks and queues gives its workloads credentials for this prefix, "
                    + "which any Redis client can use.")
    @Required
    @Size(min = 2, max = 64)
    @ValidationRule(
            value = "self.matches('^[A-Za-z0-9._:/-]+:$')",
            message =
                    "keyPrefix must end with ':' and contain letters, digits and . _ - / : only; use for example \"catalog:\"",
            messageExpression =
                    "'keyPrefix must end with \\':\\' and contain letters, digits and . _ - / : only (it becomes a Redis ACL "
                            + "pattern); use for example \"catalog:\"'")
    @ValidationRule(
            value = "!self.startsWith('rl:') && !self.startsWith('redtier:')",
            message =
                    "the prefixes rl: and redtier: are reserved for rate limits and policy documents; use another prefix, "
                            + "such as \"catalog:\"")
    private String keyPrefix;

    @JsonPropertyDescription(
            "Set to true to disable the caches of this policy without restarting any pod. Every read then goes to the"
                    + " loader, or to the app behind a sidecar. The caches start empty when suspend is set to false again. "
                    + "Locks, queues, write-behind flushes and caches with onlyCopy keep running. Default: false.")
    private Boolean suspend;

    @JsonPropertyDescription(
            "Whether the status names the biggest keys and the most frequently read keys, and shows the IDs and errors of dead letters on request. Set to false if these contain personal data or secrets that readers of this policy must not see. Default: true.")
    private Boolean reportTopKeys;

    @JsonPropertyDescription(
            "Caches by name. Names are case-sensitive, and part of the Redis key: <keyPrefix><cache>:{<key>}. Default: none.")
    @Size(max = 64)
    @ValidationRule(
            value = "self.all(k, k.matches('^[A-Za-z0-9]([A-Za-z0-9._-]{0,61}[A-Za-z0-9])?$'))",
            message = "cache names must be at most 63 letters, digits and . _ - with a letter or digit at both ends",
            messageExpression =
                    "'invalid cache name: ' + self.filter(k, !k.matches('^[A-Za-z0-9]([A-Za-z0-9._-]{0,61}[A-Za-z0-9])?$'))[0] + '; use "
                            + "at most 63 letters, digits and . _ - with a letter or digit at both ends, or the mapped name from the log of the app'")
    private Map<String, CacheSpec> caches;

    @JsonPropertyDescription(
            "Locks by name. A lock requires a RedisCluster with memory.policy noeviction. Default: none.")
    @Size(max = 64)
    @ValidationRule(
            value = "self.all(k, k.matches('^[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$'))",
            message = "lock names must be at most 63 lower-case letters, digits and '-', for example payment",
            messageExpression =
                    "'invalid lock name: ' + self.filter(k, !k.matches('^[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$'))[0] + '; use "
                            + "at most 63 lower-case letters, digits and \\'-\\', for example payment'")
    private Map<String, LockSpec> locks;

    @JsonPropertyDescription(
            "Work queues by name. A queue requires a RedisCluster with memory.policy noeviction and persistence.mode "
                    + "AppendOnly. Default: none.")
    @Size(max = 64)
    @ValidationRule(
            value = "self.all(k, k.matches('^[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$'))",
            message = "queue names must be at most 63 lower-case letters, digits and '-', for example mail",
            messageExpression =
                    "'invalid queue name: ' + self.filter(k, !k.matches('^[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$'))[0] + '; use "
                            + "at most 63 lower-case letters, digits and \\'-\\', for example mail'")
    private Map<String, QueueSpec> queues;
}
