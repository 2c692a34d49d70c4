package io.redtier.crds.policy;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.util.List;
import lombok.Data;

/** One route of a policy, as the operator read it. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
@Data
public class RouteStatus {

    @JsonPropertyDescription("Kind of the route: HTTPRoute, GRPCRoute, Gateway or Ingress.")
    private String kind;

    @JsonPropertyDescription("Name of the route.")
    private String name;

    @JsonPropertyDescription("The targeted rule or listener. Absent if the policy targets the whole route.")
    private String sectionName;

    @JsonPropertyDescription("The first 16 host names of the route. Absent if the route matches every host.")
    private List<String> hosts;

    @JsonPropertyDescription("The first 16 paths of the route. Absent if the route matches every path.")
    private List<String> paths;
}
