package io.redtier.operator.policy.routes;

import io.redtier.runtime.document.RouteEntry;
import java.util.List;

/**
 * An HTTPRoute, GRPCRoute, Ingress or Gateway, reduced to the requests that it matches. Immutable.
 *
 * @param entries one for each parent Gateway or Ingress rule, without policies
 */
public record Route(RouteRef ref, List<Entry> entries) {

    public Route {
        entries = List.copyOf(entries);
    }

    /**
     * The requests that a route matches within one group of competing routes.
     *
     * @param rejected whether the gateway reports that it does not serve the route
     */
    public record Entry(String group, List<String> hosts, List<RouteEntry.Match> matches, boolean rejected) {}
}
