package io.redtier.crds.policy;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.crdv2.generator.v1.SchemaCustomizer;
import io.fabric8.kubernetes.api.model.Condition;
import io.redtier.crds.ConditionDetail;
import io.redtier.crds.MapLists;
import java.util.List;
import lombok.Data;

/** What became of a policy. Every property is explained, with unit and default, by its description. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@SchemaCustomizer(
        value = MapLists.class,
        input = "conditions[type] details[type] documents[kind,name] caches[name] limits[name]")
@Data
public class PolicyStatus {

    @JsonPropertyDescription("metadata.generation that this status describes.")
    private Long observedGeneration;

    @JsonPropertyDescription(
            "Revision of the first policy document that holds this policy as it is now (of the first workload by name, where it selects several).")
    private String revision;

    @JsonPropertyDescription("The published policy document of each workload that this policy selects.")
    private List<PublishedDocument> documents;

    @JsonPropertyDescription("How many instances run the published revision.")
    private InstancesStatus instances;

    @JsonPropertyDescription("What the caches did lately, those that were used.")
    private List<CacheStatus> caches;

    @JsonPropertyDescription("What the limits decided lately, those that were used.")
    private List<LimitStatus> limits;

    @JsonPropertyDescription(
            "Which caches were emptied last because the annotation redtier.io/empty of a CachePolicy asked for it.")
    private EmptiedStatus emptied;

    @JsonPropertyDescription(
            "Conditions: Accepted, Enforced; NotIntercepted while requests reach a workload past the sidecar that its pods ask for; ResponsesNotCached if sidecars do not cache answers to requests with cookies, and the policy does not say whether they should; ValuesNotCached while applications report values or keys that they cannot cache; Suspended while spec.suspend is true; CachesNotEmptied while what the annotation redtier.io/empty asks for can't be done.")
    private List<Condition> conditions;

    @JsonPropertyDescription(
            "The whole messages of those conditions that have a short one. They stay as long as the condition says the same.")
    private List<ConditionDetail> details;
}
