package io.redtier.crds.policy;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import java.util.List;
import lombok.Data;

/** How the limits of a policy verify JSON Web Tokens. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@Data
public class JwtSpec {

    /** What happens to a request without a valid token. */
    public enum OnInvalidToken {
        Anonymous,
        Reject
    }

    @JsonPropertyDescription("The issuers whose tokens are accepted. Add new issuers at the end of the list, because "
            + "the counters of the first issuer's users do not contain the issuer's name.")
    @Required
    @Size(min = 1, max = 8)
    private List<JwtIssuer> issuers;

    @JsonPropertyDescription(
            "The request header that carries the token, with or without the scheme Bearer or DPoP. Default: Authorization.")
    @Pattern("^[A-Za-z0-9!#$%&*+.^_|~-]+$")
    @Size(min = 1, max = 64)
    @Default("Authorization")
    private String header;

    @JsonPropertyDescription("What a limit that uses claims does with a request whose token is missing or invalid, or "
            + "lacks the claim that the limit counts by. Anonymous: the request is counted by its client address. "
            + "Reject: the request is rejected with status 401. Default: Anonymous.")
    @Default("Anonymous")
    private OnInvalidToken onInvalidToken;
}
