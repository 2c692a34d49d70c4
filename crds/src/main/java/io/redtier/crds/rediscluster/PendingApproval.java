package io.redtier.crds.rediscluster;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import lombok.Data;

/** A step that may lose data, and that the operator takes only after an approval. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@Data
public class PendingApproval {

    @Required
    @JsonPropertyDescription("The value of the annotation redtier.io/approve that approves this step.")
    private String id;

    @JsonPropertyDescription("The kind of step, such as ElectPrimary, TakeOverSlots or RestartWithoutCopy.")
    private String kind;

    @JsonPropertyDescription(
            "Why the step needs an approval, as the reason of a condition, such as AmbiguousPrimary or WaitingForNodes.")
    private String reason;

    @JsonPropertyDescription("The pod that cannot start without this approval, if the pod itself asks for it.")
    private String pod;

    @JsonPropertyDescription("What the approval allows.")
    private String allows;

    @JsonPropertyDescription("The data that the step discards, or may discard. Absent if it discards none.")
    private String discards;

    @JsonPropertyDescription(
            "True if an unreachable Redis node can undo the step when it returns. The writes after the step are then lost.")
    private Boolean mayBeUndone;

    @JsonPropertyDescription("When the operator first offered this approval, in RFC 3339 format.")
    private String since;
}
