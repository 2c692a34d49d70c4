package io.redtier.crds.policy;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import lombok.Data;

/** Where the policy document of one workload is published. Every property is explained, with unit and default, by its description. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@Data
public class PublishedDocument {

    @JsonPropertyDescription("Kind of the workload.")
    @Required
    private String kind;

    @JsonPropertyDescription("Name of the workload.")
    @Required
    private String name;

    @JsonPropertyDescription("Name of the ConfigMap that contains the policy document (key policies.json).")
    private String configMap;

    @JsonPropertyDescription("Name of the Secret with the connection details for the workload.")
    private String bindingSecret;

    @JsonPropertyDescription(
            "First 12 hex digits of the hash of the first document that contains the current version of this policy. "
                    + "Later documents differ only in other policies.")
    private String revision;

    @JsonPropertyDescription(
            "Sequence number of the document identified by revision. It increases by one with each document.")
    private Long generation;

    @JsonPropertyDescription("Time when the current version of this policy took effect for this workload.")
    private String since;
}
