package io.redtier.runtime.document;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;

/**
 * An HTTPRoute, GRPCRoute, Ingress or Gateway, as the rate-limit service matches it. Immutable.
 *
 * @param name     {@code <kind>/<name>}, for messages
 * @param group    routes of one group compete, and only the most specific ones get a request. A group usually is the
 *                 parent Gateway or the ingress class. A targeted Gateway has a group of its own
 * @param hosts    host names, which may begin with {@code *.}; empty: all hosts
 * @param matches  alternatives, of which one must match; empty: all requests
 * @param policies the policies that apply, as {@code <namespace>/<name>}; empty for a route that no policy targets
 */
public record RouteEntry(String name, String group, List<String> hosts, List<Match> matches, List<String> policies) {

    public RouteEntry {
        hosts = List.copyOf(hosts);
        matches = List.copyOf(matches);
        policies = List.copyOf(policies);
    }

    /** How a path or value is compared. */
    public enum MatchType {
        /** The whole string is equal. */
        Exact,
        /** The path begins with these whole segments. Not valid for headers and query parameters. */
        Prefix,
        /** A regular expression in RE2 syntax matches any part of the string. */
        Regex
    }

    /**
     * Conditions that must all hold for a request.
     *
     * @param method null: all methods
     */
    public record Match(
            MatchType pathType,
            String path,
            @JsonInclude(JsonInclude.Include.NON_NULL) String method,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) List<ValueMatch> headers,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) List<ValueMatch> query) {

        public Match {
            headers = List.copyOf(headers);
            query = List.copyOf(query);
        }

        /** Returns a match on the path alone. */
        public static Match ofPath(MatchType type, String path) {
            return new Match(type, path, null, List.of(), List.of());
        }
    }

    /** A condition on a header or a query parameter. */
    public record ValueMatch(String name, MatchType type, String value) {}
}
