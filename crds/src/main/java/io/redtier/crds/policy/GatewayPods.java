package io.redtier.crds.policy;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.kubernetes.api.model.LabelSelector;
import lombok.Data;

/** The pods of one gateway. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@Data
public class GatewayPods {

    @JsonPropertyDescription("Namespace in which the gateway's pods run, for example traefik.")
    @Required
    @Size(max = 63)
    @Pattern("^[a-z0-9]([-a-z0-9]*[a-z0-9])?$")
    private String namespace;

    @JsonPropertyDescription(
            "Label selector for the gateway's pods, for example {matchLabels: {app.kubernetes.io/name: traefik}}. "
                    + "Default: all pods of the namespace.")
    private LabelSelector selector;
}
