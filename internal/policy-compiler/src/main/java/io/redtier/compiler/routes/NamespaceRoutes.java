package io.redtier.compiler.routes;

import io.redtier.crds.policy.RouteKind;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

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

    /** Returns the route, or the section of it, that a reference names. */
    Optional<Route> find(RouteRef ref) {
        return whole(ref).flatMap(route -> Stream.concat(Stream.of(route), route.sections().stream())
                .filter(part -> part.ref().equals(ref))
                .findFirst());
    }

    private Optional<Route> whole(RouteRef ref) {
        return Optional.ofNullable(routes.get(ref.withSection("")));
    }

    /** Returns the parents of a target, or the target itself if it has none or does not exist. */
    public List<Ancestor> ancestors(RouteRef ref) {
        return whole(ref)
                .map(Route::parents)
                .filter(parents -> !parents.isEmpty())
                .orElse(List.of(
                        new Ancestor(ref.kind().group(), ref.kind().name(), namespace, ref.name(), ref.section())));
    }

    /** Returns why a route was not found, with the remedy; empty if the route exists. */
    public Optional<String> notFound(RouteRef ref) {
        if (find(ref).isPresent()) {
            return Optional.empty();
        }
        if (whole(ref).isPresent()) {
            return Optional.of(ref.kind() + " " + ref.name() + " has no "
                    + (ref.kind() == RouteKind.Gateway ? "HTTP or HTTPS listener" : "rule") + " named " + ref.section()
                    + "; add it, or correct sectionName");
        }
        return Optional.of(
                unavailable.containsKey(ref.kind())
                        ? unavailable.get(ref.kind()).message()
                        : ref.kind() + " " + ref.name() + " does not exist in namespace " + namespace
                                + "; create it, or correct the name. For a route of another namespace, create the policy"
                                + " in that namespace");
    }
}
