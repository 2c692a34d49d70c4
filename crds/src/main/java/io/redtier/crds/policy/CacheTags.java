package io.redtier.crds.policy;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import lombok.Data;

/** Settings for invalidation by tag. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@Data
public class CacheTags {

    @JsonPropertyDescription(
            "Whether values can carry tags. Enabling or disabling tags makes the cache load its values again. Default: true.")
    @Default("true")
    private Boolean enabled;

    @JsonPropertyDescription(
            "Whether the sidecar passes the response headers Cache-Tag and Surrogate-Key on to its clients, for example "
                    + "to a CDN. Requires http. Default: false.")
    private Boolean forwardHeaders;
}
