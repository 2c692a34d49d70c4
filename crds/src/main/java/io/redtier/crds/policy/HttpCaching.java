package io.redtier.crds.policy;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import java.util.List;
import lombok.Data;

/** Which responses a sidecar caches. Every property is explained, with unit and default, by its description. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@Data
public class HttpCaching {

    @JsonPropertyDescription(
            "HTTP methods that are served from the cache: GET, and HEAD if it is listed. Default: GET and HEAD.")
    @Size(min = 1, max = 2)
    @ValidationRule(
            value = "self.all(m, m in ['GET', 'HEAD']) && self.exists(m, m == 'GET')",
            message = "only GET and HEAD can be served from a cache; set methods: [GET] or [GET, HEAD]")
    @Default("[\"GET\", \"HEAD\"]")
    private List<HttpMethod> methods;

    @JsonPropertyDescription(
            "Path patterns of the requests to cache, for example \"/api/products/*\". * matches any text within a "
                    + "segment, and ** matches any number of segments.")
    @Required
    @Size(min = 1, max = 32)
    @ValidationRule(
            value = "self.all(p, p.startsWith('/'))",
            message = "paths must start with /, for example \"/api/products/*\"",
            messageExpression =
                    "self.filter(p, !p.startsWith('/'))[0] + ' does not start with /; use an absolute path, such as /api/products/*'")
    private List<@Size(max = 256) String> paths;

    @JsonPropertyDescription(
            "Request headers that are part of the cache key, in addition to the headers in the app's Vary header. "
                    + "Default: none.")
    @Size(min = 1, max = 16)
    @ValidationRule(
            value = "self.all(h, h.matches('^[A-Za-z0-9!#$%&*+.^_|~-]+$'))",
            message = "use valid header names, for example Accept-Language",
            messageExpression =
                    "self.filter(h, !h.matches('^[A-Za-z0-9!#$%&*+.^_|~-]+$'))[0] + ' is not a valid header name; use a name "
                            + "such as Accept-Language'")
    private List<@Size(min = 1, max = 64) String> vary;

    @JsonPropertyDescription(
            "Which responses are cached. OriginHeaders: only responses that the app marks as cacheable with public, "
                    + "s-maxage, max-age or Expires. Anonymous: marked and unmarked responses to requests that have only neutral "
                    + "headers, and responses with public or s-maxage. All: marked and unmarked responses for any client, so each page must be identical for all users; "
                    + "responses to requests with Authorization, or with a header that a RateLimitPolicy of the workload declares as a "
                    + "token or secret, are cached only if the app allows it. Default: Anonymous.")
    private CacheMode cacheMode;

    @JsonPropertyDescription(
            "Request headers that identify a user, for example X-User-Id. Every header that is not neutral counts as such "
                    + "anyway. Listing a header overrides its neutrality, and keeps it out of the condition ResponsesNotCached. "
                    + "Changing the list discards the cached responses. Default: none.")
    @Size(min = 1, max = 32)
    @ValidationRule(
            value = "self.all(h, h.matches('^[A-Za-z0-9!#$%&+.^_|~-]+$'))",
            message = "use complete header names without wildcards, for example X-User-Id")
    private List<@Size(min = 1, max = 64) String> identityHeaders;

    @JsonPropertyDescription(
            "Request headers that identify nobody and do not change the response, for example X-App-Version. A request is "
                    + "anonymous only if all its headers are neutral. The headers of browsers, common proxies, CDNs and tracing "
                    + "need not be listed. Changing the list discards the cached responses. Default: none.")
    @Size(min = 1, max = 32)
    @ValidationRule(
            value = "self.all(h, h.matches('^[A-Za-z0-9!#$%&+.^_|~-]+$'))",
            message = "use complete header names without wildcards, for example X-App-Version")
    @ValidationRule(
            value = "self.all(h, !h.matches('^(?i)(cookie|authorization)$'))",
            message = "Cookie and Authorization cannot be neutral; send Cache-Control: public from the app instead")
    private List<@Size(min = 1, max = 64) String> neutralHeaders;

    @JsonPropertyDescription(
            "Query parameters that are left out of the cache key, by name or by a prefix that ends with *, for example "
                    + "fbclid and utm_*. Case matters. The app still gets the whole query on a miss, but its response must not "
                    + "depend on these parameters. A parameter that a limit declares as secret is never left out. Default: none.")
    @Size(min = 1, max = 64)
    @ValidationRule(
            value = "self.all(p, p.matches('^[A-Za-z0-9_.~%:$-]*[*]?$'))",
            message = "use the name of one parameter, such as fbclid, or a prefix that ends with *, such as utm_*")
    private List<@Size(min = 1, max = 64) String> ignoreQueryParameters;

    @JsonPropertyDescription(
            "Whether a reload is answered from the cache like any other request. If true, the sidecar ignores no-cache, "
                    + "max-age and min-fresh in a request's Cache-Control header, and Pragma: no-cache. Default: false.")
    private Boolean ignoreReloads;
}
