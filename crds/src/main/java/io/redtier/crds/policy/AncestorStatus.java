package io.redtier.crds.policy;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.kubernetes.api.model.Condition;
import java.util.List;
import lombok.Data;

/** The state of a policy for one ancestor: the PolicyAncestorStatus of Gateway API. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@Data
public class AncestorStatus {

    /** The {@code controllerName} of the operator. */
    public static final String OPERATOR = "redtier.io/operator";

    @JsonPropertyDescription("The ancestor, usually a Gateway.")
    private AncestorRef ancestorRef;

    @JsonPropertyDescription("The controller that wrote this entry: " + OPERATOR + ".")
    private String controllerName;

    @JsonPropertyDescription("The condition Accepted, for the targets that belong to this ancestor.")
    private List<Condition> conditions;
}
