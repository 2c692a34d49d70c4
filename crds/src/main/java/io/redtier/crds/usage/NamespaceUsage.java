package io.redtier.crds.usage;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import lombok.Data;

/** The keys of all policies of one namespace, and its memory budget. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@Data
public class NamespaceUsage {

    @JsonPropertyDescription("Name of the namespace.")
    @Required
    private String name;

    @JsonPropertyDescription("Estimated number of keys.")
    private Long keys;

    @JsonPropertyDescription(
            "Estimated memory of the keys, in bytes. Absent if the server does not allow MEMORY USAGE.")
    private Long memoryBytes;

    @JsonPropertyDescription("The memory budget of the namespace, in bytes. Absent if the namespace has no budget.")
    private Long budgetBytes;

    @JsonPropertyDescription(
            "Time since which the caches of the namespace store no new values (RFC 3339). Absent while they do.")
    private String overBudgetSince;

    @JsonPropertyDescription(
            "Time at which the caches store values again, unless a new sample confirms that the namespace"
                    + " is over its budget (RFC 3339). Present only while that decision rests on an old sample.")
    private String overBudgetUntil;
}
