package io.redtier.operator.policy.routes;

import io.redtier.crds.policy.RouteKind;
import java.util.Map;
import java.util.Optional;

/**
 * The routes of one namespace, of the kinds that its policies target. Immutable.
 *
 * @param unavailable the kinds that the operator cannot watch
 */
public record NamespaceRoutes(String namespace, Map<RouteRef, Route> routes, Map<RouteKind, Unavailable> unavailable) {

    public static final NamespaceRoutes NONE = new NamespaceRoutes("", Map.of(), Map.of());

    public NamespaceRoutes {
        routes = Map.copyOf(routes);
        unavailable = Map.copyOf(unavailable);
    }

    /**
     * Why a kind cannot be watched.
     *
     * @param mayExist whether routes of the kind may exist nevertheless; false if the CRD is not installed
     * @param message the problem and its remedy
     */
    public record Unavailable(boolean mayExist, String message) {}

    /** Returns whether the operator cannot tell if a route exists, or what the route matches. */
    boolean isUnknown(RouteRef ref) {
        return unavailable.containsKey(ref.kind())
                && unavailable.get(ref.kind()).mayExist();
    }

    /** Returns why a route was not found, with the remedy; empty if the route exists. */
    public Optional<String> notFound(RouteRef ref) {
        if (routes.containsKey(ref)) {
            return Optional.empty();
        }
        return Optional.of(
                unavailable.containsKey(ref.kind())
                        ? unavailable.get(ref.kind()).message()
                        : ref.kind() + " " + ref.name() + " does not exist in namespace " + namespace
                                + "; create it, or correct the name. For a route of another namespace, create the policy"
                                + " in that namespace");
    }
}
