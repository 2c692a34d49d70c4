package io.redtier.crds.rediscluster;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import lombok.Data;

/** The highest load of one day. Every property is explained, with its unit, by its description. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@Data
public class PeakStatus {

    @JsonPropertyDescription("The day in UTC, such as 2026-12-22.")
    private String day;

    @JsonPropertyDescription("Highest memory usage of any primary, as a percentage of its maxmemory.")
    private Integer memoryPercent;

    @JsonPropertyDescription("Highest one-minute CPU usage of any Redis node, as a percentage of one core.")
    private Integer cpuPercent;
}
