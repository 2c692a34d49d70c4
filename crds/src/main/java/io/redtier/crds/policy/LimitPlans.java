package io.redtier.crds.policy;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import java.util.List;
import lombok.Data;

/** The rates of one limit by plan. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@ValidationRule(
        value = "has(self.from) == has(self.name)",
        message = "from and name belong together; set both, for example from: Claim and name: plan")
@ValidationRule(
        value = "!has(self.from) || self.from != 'Header' || !has(self.name)"
                + " || self.name.matches('^[A-Za-z0-9!#$%&*+.^_|~-]+$')",
        message = KeyPart.HEADER,
        fieldPath = ".name")
@Data
public class LimitPlans {

    @JsonPropertyDescription(
            "Where the plan of a request comes from. Claim: a claim of the verified token; requires spec.jwt. Header: a header, which is ignored unless the request comes from a trusted proxy. If from is not set, only overrides and the library select plans.")
    private PlanSource from;

    @JsonPropertyDescription("Name of the claim or header that names the plan. Required with from.")
    @Size(min = 1, max = 256)
    private String name;

    @JsonPropertyDescription(
            "The plans. A request without a plan, or with a plan that is not listed, gets the rate of the limit. If a claim lists several plans, the first one in this list applies.")
    @Required
    @Size(min = 1, max = 64)
    private List<PlanRate> rates;
}
