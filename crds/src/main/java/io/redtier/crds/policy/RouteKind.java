package io.redtier.crds.policy;

import java.util.Optional;
import java.util.stream.Stream;

/** The kinds of targets that a RateLimitPolicy limits at a gateway, through the rate limit service. */
public enum RouteKind {
    HTTPRoute(RouteKind.GATEWAY_API),
    GRPCRoute(RouteKind.GATEWAY_API),
    Gateway(RouteKind.GATEWAY_API),
    Ingress("networking.k8s.io");

    /** The API group of Gateway API. */
    public static final String GATEWAY_API = "gateway.networking.k8s.io";

    /** CEL: whether the target {@code t} is a route. */
    static final String T_IS_ROUTE = "(!has(t.selector) && ((t.group == 'gateway.networking.k8s.io'"
            + " && t.kind in ['HTTPRoute', 'GRPCRoute', 'Gateway'])"
            + " || (t.group == 'networking.k8s.io' && t.kind == 'Ingress')))";

    private final String group;

    RouteKind(String group) {
        this.group = group;
    }

    /** Returns the API group of this kind. */
    public String group() {
        return group;
    }

    /** Returns the kind with this group and name; empty if it is not a kind of route. */
    public static Optional<RouteKind> of(String group, String kind) {
        return Stream.of(values())
                .filter(route -> route.group.equals(group) && route.name().equals(kind))
                .findFirst();
    }
}
