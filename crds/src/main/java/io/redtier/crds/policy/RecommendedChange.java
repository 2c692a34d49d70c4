package io.redtier.crds.policy;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import lombok.Data;

/** A field of the spec that a recording recommends to change. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@Data
public class RecommendedChange {

    @JsonPropertyDescription("Path of the field, such as spec.caches.products.ttl.")
    private String field;

    @JsonPropertyDescription("The recommended value.")
    private String value;

    @JsonPropertyDescription("The predicted effect. Absent for a field that only follows another change.")
    private String reason;
}
