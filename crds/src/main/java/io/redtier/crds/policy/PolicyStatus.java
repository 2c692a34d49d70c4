package io.redtier.crds.policy;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.crdv2.generator.v1.SchemaCustomizer;
import io.fabric8.kubernetes.api.model.Condition;
import io.redtier.crds.MapLists;
import io.redtier.crds.UnusedDetails;
import io.redtier.crds.usage.PolicyUsageStatus;
import java.util.List;
import lombok.Data;

/** What became of a policy. Every property is explained, with unit and default, by its description. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@SchemaCustomizer(
        value = MapLists.class,
        input = "conditions[type] documents[kind,name] caches[name] limits[name] queues[name] writeBehind[name]")
@SchemaCustomizer(UnusedDetails.class)
@Data
public class PolicyStatus {

    @JsonPropertyDescription("The metadata.generation that this status describes.")
    private Long observedGeneration;

    @JsonPropertyDescription(
            "Revision of the first policy document that contains the current version of this policy. If the policy "
                    + "selects several workloads, this is the revision for the first workload by name.")
    private String revision;

    @JsonPropertyDescription("The names of the targets, separated by commas, as kubectl get shows them.")
    private String targets;

    @JsonPropertyDescription("The published policy document of each workload that this policy selects.")
    private List<PublishedDocument> documents;

    @JsonPropertyDescription(
            "The address of the rate limit service that gateways call. Only for a RateLimitPolicy that targets routes.")
    private GatewayStatus gateway;

    @JsonPropertyDescription(
            "Whether the policy is accepted for each Gateway, as Gateway API defines it. A target without a known parent is "
                    + "its own ancestor. At most 16 entries, and only for a RateLimitPolicy that targets routes.")
    private List<AncestorStatus> ancestors;

    @JsonPropertyDescription("How many instances have loaded the published revision.")
    private InstancesStatus instances;

    @JsonPropertyDescription("Recent metrics of each used cache of a CachePolicy.")
    private List<CacheStatus> caches;

    @JsonPropertyDescription("Recent hit rate of all caches of a CachePolicy, weighted by their reads.")
    private Integer hitRatePercent;

    @JsonPropertyDescription(
            "Caches that the workloads of this CachePolicy use and that no policy declares, by the names to add to "
                    + "spec.caches. At most 20, in alphabetical order.")
    private List<String> undeclaredCaches;

    @JsonPropertyDescription("Recent metrics of each used limit of a RateLimitPolicy.")
    private List<LimitStatus> limits;

    @JsonPropertyDescription("The jobs of each queue of a CachePolicy. The operator reads them from Redis every 10 s.")
    private List<QueueStatus> queues;

    @JsonPropertyDescription(
            "The changes of each write-behind cache of a CachePolicy. The operator reads them from Redis every 10 s.")
    private List<WriteBehindStatus> writeBehind;

    @JsonPropertyDescription("The answer to the annotation redtier.io/queue, while a CachePolicy has that annotation.")
    private QueueRequestStatus queueRequest;

    @JsonPropertyDescription("The memory that the keys of this policy use on each Redis, estimated by sampling.")
    private List<PolicyUsageStatus> usage;

    @JsonPropertyDescription("The last cache purge requested with the annotation redtier.io/empty on a CachePolicy.")
    private EmptiedStatus emptied;

    @JsonPropertyDescription(
            "The purge of a CachePolicy's caches after the last automatic recovery of each RedisCluster.")
    private List<RecoveryPurgeStatus> recoveryPurges;

    @JsonPropertyDescription(
            "The usage of one subject, while the annotation redtier.io/quota on a RateLimitPolicy requests it.")
    private SubjectUsageStatus subjectUsage;

    @JsonPropertyDescription("The advice on TTLs or rates, while the annotation redtier.io/record requests it.")
    private RecordingStatus recording;

    @JsonPropertyDescription(
            "Conditions: Accepted and Enforced. Also present while they apply: NotIntercepted (requests bypass the "
                    + "sidecar that the workload's pods request), ResponsesNotCached (sidecars do not cache responses to "
                    + "requests with cookies or unknown headers), ValuesNotCached "
                    + "(applications report values or keys that they cannot cache), Suspended (spec.suspend is true) and "
                    + "CachesNotEmptied (a requested or automatic purge cannot be performed). "
                    + "The API reference lists all conditions and their reasons.")
    private List<Condition> conditions;
}
