package io.redtier.crds.policy;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import lombok.Data;

/** One part of the subject that is counted. Every property is explained, with unit and default, by its description. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@ValidationRule(
        value = "!(self.from in ['Header', 'Query', 'Constant', 'Claim']) || has(self.name)",
        message = "from: Header, Query, Constant and Claim require a name",
        messageExpression =
                "'from: ' + self.from + ' requires a name: ' + {'Header': 'the header name, for example X-User-Id', "
                        + "'Query': 'the query parameter name, for example user', 'Constant': 'the name of the shared counter, for "
                        + "example all', 'Claim': 'the claim name, for example sub'}[self.from]",
        fieldPath = ".name",
        reason = "FieldValueRequired")
@ValidationRule(
        value = "self.from in ['Header', 'Query', 'Constant', 'Claim'] || !has(self.name)",
        message = "name applies only to from: Header, Query, Constant and Claim",
        messageExpression =
                "'from: ' + self.from + ' takes no name; remove name, or set from: Header, Query or Constant'",
        fieldPath = ".name")
@ValidationRule(
        value = "self.from != 'Header' || !has(self.name) || self.name.matches('^[A-Za-z0-9!#$%&*+.^_|~-]+$')",
        message = KeyPart.HEADER,
        fieldPath = ".name")
@ValidationRule(
        value = "self.from != 'Query' || !has(self.name) || !self.name.matches('[?&=[:space:]]')",
        message = KeyPart.QUERY,
        fieldPath = ".name")
@Data
public class KeyPart {

    /** Told of {@code name} with {@code from: Header}. */
    public static final String HEADER =
            "invalid header name; use only the name, without a colon, spaces or a value, such as X-User-Id";

    /** Told of {@code name} with {@code from: Query}. */
    public static final String QUERY =
            "invalid query parameter name; use only the name, without ?, &, =, spaces or a value, such as user";

    @JsonPropertyDescription(
            "Source of this part of the key: ClientIp (for IPv6, the /64 network), Header, Query, PathTemplate (the "
                    + "pattern in when.paths that the request matches), Principal (the user that a Java app has authenticated; the"
                    + " sidecar and the rate limit service count all requests together), Constant (one counter for all"
                    + " requests) or Claim (a claim of the token that spec.jwt verifies).")
    @Required
    private KeySource from;

    @JsonPropertyDescription(
            "Name of the header, query parameter or claim, or with Constant the name of the shared counter. Required for "
                    + "Header, Query, Constant and Claim, and not allowed otherwise.")
    @Size(min = 1, max = 128)
    private String name;

    @JsonPropertyDescription("Set to true if the value is a credential, such as an API key. Redis keys, top keys and "
            + "logs then contain only its SHA-256 hash, and the sidecar's response cache treats a secret header like "
            + "Authorization. Changing this field starts new counters. Default: false.")
    private Boolean secret;
}
