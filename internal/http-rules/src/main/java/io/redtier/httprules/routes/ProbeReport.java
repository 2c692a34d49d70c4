package io.redtier.httprules.routes;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import java.util.List;

/**
 * What the rate limit service has received with a probe, and what it would do with an ordinary request.
 *
 * @param path without the query
 * @param hops the last entries of {@code X-Forwarded-For}
 * @param client the address that limits would count; null if the gateway sent none
 * @param clientIsProxy whether that address is a trusted proxy
 * @param policies the policies whose routes match
 * @param limits the limits that match, as {@code <policy>/<limit>}
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record ProbeReport(
        String host,
        String path,
        List<String> hops,
        String client,
        boolean clientIsProxy,
        boolean knownHost,
        List<String> policies,
        List<String> limits) {

    /** The member of the problem document that holds the report. */
    public static final String MEMBER = "probe";

    /** Longer texts are cut, because ingress-nginx has only 4 KiB for the headers of a check's response. */
    public static final int TEXT_LENGTH = 100;

    /** The last entry of a list that was cut. */
    public static final String MORE = "...";

    /** Returns false if the routes of a policy, given as {@code <namespace>/<name>}, certainly do not match. */
    public boolean mayMatch(String policy) {
        return policies.contains(MORE)
                || policies.contains(policy.substring(0, Math.min(policy.length(), TEXT_LENGTH)));
    }
}
