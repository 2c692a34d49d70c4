package io.redtier.crds.policy;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import java.util.List;
import lombok.Data;

/** Which requests a limit counts. Every property is explained, with unit and default, by its description. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@ValidationRule(
        value = "!has(self.byNameOnly) || !self.byNameOnly || !(has(self.paths) || has(self.notPaths)"
                + " || has(self.methods) || has(self.headers) || has(self.clientCidrs) || has(self.notClientCidrs)"
                + " || has(self.claims) || has(self.authenticated) || has(self.statuses))",
        message = "a check by name has no request or response to match; remove byNameOnly or the other fields of when",
        fieldPath = ".byNameOnly")
@Data
public class RequestMatch {

    @JsonPropertyDescription(
            "Path patterns, for example \"/api/**\". * matches any text within a segment, and ** matches any number of segments. "
                    + "Default: every path.")
    @Size(min = 1, max = 32)
    @ValidationRule(
            value = "self.all(p, p.startsWith('/'))",
            message = "paths must start with /, for example \"/api/**\"",
            messageExpression =
                    "self.filter(p, !p.startsWith('/'))[0] + ' does not start with /; use an absolute path, such as /api/**'")
    private List<@Size(max = 256) String> paths;

    @JsonPropertyDescription("HTTP methods. Default: every method.")
    @Size(min = 1, max = 16)
    private List<HttpMethod> methods;

    @JsonPropertyDescription(
            "Headers that the request must have. A request that lacks any of them is not counted. Default: any headers.")
    @Size(min = 1, max = 8)
    private List<HeaderMatch> headers;

    @JsonPropertyDescription(
            "Networks in CIDR notation, for example [\"10.0.0.0/8\", \"fd00::/8\"]. The limit applies only to clients"
                    + " in one of these networks. Default: any client.")
    @Size(min = 1, max = 64)
    private List<@Size(max = 64) String> clientCidrs;

    @JsonPropertyDescription(
            "Networks in CIDR notation whose clients are exempt from the limit. With rate.limit 0, only clients in "
                    + "these networks are allowed. A forwarded request is exempt only if its forwarded addresses are "
                    + "listed too. Default: none.")
    @Size(min = 1, max = 64)
    private List<@Size(max = 64) String> notClientCidrs;

    @JsonPropertyDescription(
            "Claims that the request's verified token must have. Requires spec.jwt. Default: any claims.")
    @Size(min = 1, max = 8)
    private List<ClaimMatch> claims;

    @JsonPropertyDescription(
            "Set to true to count only requests with a valid token, or to false to count only requests "
                    + "without one. Requires spec.jwt. Default: both are counted.")
    private Boolean authenticated;

    @JsonPropertyDescription(
            "Path patterns that are exempt from the limit, for example \"/static/**\". They are case-sensitive. A path that"
                    + " servers read in different ways is exempt only if every reading matches. Default: none.")
    @Size(min = 1, max = 32)
    @ValidationRule(
            value = "self.all(p, p.startsWith('/'))",
            message = "paths must start with /, for example \"/static/**\"")
    private List<@Size(max = 256) String> notPaths;

    @JsonPropertyDescription(
            "Response statuses that count, for example [401, 403] for failed logins. Each request is counted when it"
                    + " arrives, and refunded if its response has another status. The policy must target a workload."
                    + " Default: every status.")
    @Size(min = 1, max = 32)
    private List<@Min(200) @Max(599) Integer> statuses;

    @JsonPropertyDescription(
            "Set to true if the limit applies only where the app checks it by name, and to no HTTP request."
                    + " Default: false.")
    private Boolean byNameOnly;
}
