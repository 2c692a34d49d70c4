package io.redtier.crds.policy;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.util.List;
import lombok.Data;

/** Which caches were emptied last because the annotation {@code redtier.io/empty} asked for it. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@Data
public class EmptiedStatus {

    @JsonPropertyDescription("The value of the annotation redtier.io/empty that requested the purge.")
    private String request;

    @JsonPropertyDescription("Time of the purge. Instances stop serving the purged values within one second.")
    private String time;

    @JsonPropertyDescription("Names of the purged caches.")
    private List<String> caches;
}
