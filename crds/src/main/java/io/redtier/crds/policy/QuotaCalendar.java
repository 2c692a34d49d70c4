package io.redtier.crds.policy;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import lombok.Data;

/** The periods of a calendar quota. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@Data
public class QuotaCalendar {

    @JsonPropertyDescription(
            "Day: the quota starts again at midnight. Month: the quota starts again at midnight on the first day of each month.")
    @Required
    private QuotaPeriod period;

    @JsonPropertyDescription("The IANA time zone of the calendar, for example Europe/Berlin. Default: UTC.")
    @Size(min = 1, max = 64)
    @Default("UTC")
    private String timeZone;
}
