package io.redtier.crds.externalredis;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.redtier.crds.MemoryReserve;
import lombok.Data;

/** How caches use the memory of an ExternalRedis. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@Data
public class ExternalMemory {

    @JsonPropertyDescription(
            "Percentage of maxmemory that caches leave free for locks, rate limits and jobs if the server uses"
                    + " noeviction and reports its memory. 0 turns the reserve off. Explicit puts obey the reserve only if"
                    + " this field is set. Default: 10.")
    @Min(0)
    @Max(MemoryReserve.MAX_PERCENT)
    private Integer reservePercent;
}
