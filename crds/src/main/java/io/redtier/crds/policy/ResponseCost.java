package io.redtier.crds.policy;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import lombok.Data;

/** Where a response reports the cost of its request. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@Data
public class ResponseCost {

    @JsonPropertyDescription(
            "Name of the response header or trailer in which the app reports the cost as a number, for example X-Tokens-Used. Clients do not receive this header.")
    @Required
    @Pattern("^[A-Za-z0-9_-]{1,64}$")
    private String header;
}
