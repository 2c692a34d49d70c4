package io.redtier.compiler.routes;

import com.fasterxml.jackson.databind.JsonNode;
import io.redtier.crds.policy.RouteKind;
import java.util.function.BiFunction;

/** Reads a route of any kind from its JSON. Unknown fields are ignored, so later versions of Gateway API can be read. */
public final class RouteReader {

    private RouteReader() {}

    /**
     * Returns the requests that the object matches.
     *
     * @param gateways finds a Gateway by namespace and name, for routes that inherit their host names; returns a missing
     *     node if the Gateway is unknown
     */
    public static Route read(RouteKind kind, JsonNode object, BiFunction<String, String, JsonNode> gateways) {
        RouteRef ref = new RouteRef(kind, object.at("/metadata/name").asText());
        return switch (kind) {
            case Ingress -> new Route(ref, IngressRoutes.of(object));
            case Gateway -> GatewayApiRoutes.ofGateway(ref, object);
            case HTTPRoute, GRPCRoute ->
                GatewayApiRoutes.ofRoute(ref, object.at("/metadata/namespace").asText(), object, gateways);
        };
    }
}
