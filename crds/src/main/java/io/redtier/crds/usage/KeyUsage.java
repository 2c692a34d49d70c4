package io.redtier.crds.usage;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import lombok.Data;

/** The number and the memory of a group of keys. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@Data
public class KeyUsage {

    @JsonPropertyDescription("Estimated number of keys.")
    private Long keys;

    @JsonPropertyDescription(
            "Estimated memory of the keys, in bytes. Absent if the server does not allow MEMORY USAGE.")
    private Long memoryBytes;
}
