package io.redtier.compiler.routes;

import io.redtier.crds.policy.RouteKind;
import io.redtier.runtime.document.RouteEntry;
import java.util.List;

/**
 * An HTTPRoute, GRPCRoute, Ingress or Gateway, reduced to the requests that it matches. Immutable.
 *
 * @param entries one for each parent Gateway or Ingress rule, without policies
 * @param sections the named rules of a route, or the HTTP listeners of a Gateway
 * @param parents the {@code parentRefs} of an HTTPRoute or GRPCRoute
 */
public record Route(RouteRef ref, List<Entry> entries, List<Route> sections, List<Ancestor> parents) {

    public Route {
        entries = List.copyOf(entries);
        sections = List.copyOf(sections);
        parents = List.copyOf(parents);
    }

    /** Creates a route without sections and parents. */
    Route(RouteRef ref, List<Entry> entries) {
        this(ref, entries, List.of(), List.of());
    }

    /** Returns what can take requests away from a target: a whole route, or each listener of a Gateway. */
    List<Route> competitors() {
        return ref.kind() == RouteKind.Gateway ? sections : List.of(this);
    }

    /**
     * The requests that a route matches within one group of competing routes.
     *
     * @param rejected whether the gateway reports that it does not serve the route
     */
    public record Entry(String group, List<String> hosts, List<RouteEntry.Match> matches, boolean rejected) {}
}
