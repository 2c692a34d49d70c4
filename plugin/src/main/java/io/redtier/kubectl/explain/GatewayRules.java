package io.redtier.kubectl.explain;

import io.redtier.httprules.routes.RouteTable;
import io.redtier.runtime.document.PolicyDocument;
import io.vertx.core.MultiMap;
import io.vertx.core.http.HttpMethod;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Explains a request to a rate limit service, with the service's own route matching. */
public final class GatewayRules {

    /** Stands for a host that only a wildcard or a route without host names matches. */
    private static final String ANY = "any";

    private GatewayRules() {}

    /**
     * Returns the limits that count the request at the gateway.
     *
     * @param host null for one result for each host name on which a targeted route matches the request
     * @throws IllegalArgumentException if the service rejects the request as malformed
     */
    public static List<RequestRules> of(
            PolicyDocument document, String host, HttpMethod method, String target, MultiMap headers, String client) {
        RouteTable routes = RouteTable.of(document.gateway());
        List<RequestRules> matching = (host == null ? hosts(document) : Stream.of(host))
                .flatMap(name -> {
                    Set<String> policies = routes.policies(method.name(), name.replace("*", ANY), target, headers);
                    return policies.isEmpty()
                            ? Stream.empty()
                            : Stream.of(RequestRules.of(document, method, target, headers, client)
                                    .atGateway(name, policies));
                })
                .toList();
        return matching.isEmpty()
                ? List.of(RequestRules.of(document, method, "/", headers, client)
                        .atGateway(host == null ? "*" : host, Set.of()))
                : matching;
    }

    private static Stream<String> hosts(PolicyDocument document) {
        return document.gateway().routes().stream()
                .filter(route -> !route.policies().isEmpty())
                .flatMap(route -> route.hosts().isEmpty() ? Stream.of("*") : route.hosts().stream())
                .distinct()
                .sorted();
    }
}
