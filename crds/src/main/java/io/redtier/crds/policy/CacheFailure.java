package io.redtier.crds.policy;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import io.redtier.crds.Durations;
import lombok.Data;

/** What a cache does while Redis cannot be reached. Every property is explained, with unit and default, by its description. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@ValidationRule(
        value = "!has(self.staleFor) || self.mode == 'ServeStale'",
        message = "staleFor applies only to mode ServeStale; remove staleFor, or set mode: ServeStale",
        fieldPath = ".staleFor")
@ValidationRule(
        value = "!has(self.purgeOnOverflow) || !self.purgeOnOverflow || self.mode != 'Fail'",
        message = "purgeOnOverflow has no effect with mode Fail; remove purgeOnOverflow, or set mode: Bypass",
        fieldPath = ".purgeOnOverflow")
@Data
public class CacheFailure {

    @JsonPropertyDescription(
            "Bypass: values are loaded from the source and not cached. ServeStale: values still in the near cache are"
                    + " served, and other reads behave as in Bypass. Fail: the call fails. With onlyCopy, Bypass is treated as Fail. Default: Bypass.")
    @Default("Bypass")
    private CacheFailureMode mode;

    @JsonPropertyDescription(
            "How long after nearCache.ttl a value is still served while Redis is unreachable. Applies only to "
                    + "ServeStale. Default: 10m.")
    @Pattern(Durations.PATTERN)
    @Size(max = Durations.MAX_LENGTH)
    @ValidationRule(value = Durations.AT_LEAST_100MS, message = Durations.AT_LEAST_100MS_MESSAGE)
    private String staleFor;

    @JsonPropertyDescription(
            "Whether the cache is purged after an outage in which more of its invalidations failed than an instance can remember."
                    + " Otherwise, further invalidations are dropped. Caches with http are always purged."
                    + " Default: true, or false with onlyCopy, mode Fail or strategy WriteBehind.")
    private Boolean purgeOnOverflow;
}
