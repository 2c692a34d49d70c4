package io.redtier.crds.policy;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import lombok.Data;

/** An ancestor of a policy's target: the ParentReference of Gateway API. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@Data
public class AncestorRef {

    @JsonPropertyDescription("API group of the ancestor.")
    private String group;

    @JsonPropertyDescription("Kind of the ancestor.")
    private String kind;

    @JsonPropertyDescription("Namespace of the ancestor.")
    private String namespace;

    @JsonPropertyDescription("Name of the ancestor.")
    private String name;

    @JsonPropertyDescription("The listener or rule, if the reference to the ancestor names one.")
    private String sectionName;
}
