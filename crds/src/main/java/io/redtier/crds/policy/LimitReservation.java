package io.redtier.crds.policy;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import lombok.Data;

/** How many tokens an instance may reserve for a busy subject. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@Data
public class LimitReservation {

    @JsonPropertyDescription(
            "The largest batch that one instance reserves, in percent of what the subject has left. Other instances cannot use the tokens of a batch. Default: 5.")
    @Min(1)
    @Max(25)
    @Default("5")
    private Integer percent;
}
