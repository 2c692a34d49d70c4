package io.redtier.crds.rediscluster;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import lombok.Data;

/** The minor version that the operator has chosen by itself. Every property is explained by its description. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@Data
public class UpdateStatus {

    @JsonPropertyDescription(
            "The version that runs instead of spec.version, as long as spec.version equals the field from.")
    private String version;

    @JsonPropertyDescription("The value of spec.version when the upgrade was chosen.")
    private String from;

    @JsonPropertyDescription("Valkey if spec.server was Valkey when the upgrade was chosen, and absent otherwise.")
    private Server server;

    @JsonPropertyDescription(
            "Updating, Done or TakenBack. TakenBack means that the upgrade was rolled back: the pods failed with the "
                    + "version in the field refused, and run the version in the field version again.")
    private UpdatePhase phase;

    @JsonPropertyDescription("The version that ran before the upgrade. Present while pods are being replaced.")
    private String previous;

    @JsonPropertyDescription("The version that was rolled back.")
    private String refused;

    @JsonPropertyDescription("Why the upgrade was rolled back.")
    private String failure;
}
