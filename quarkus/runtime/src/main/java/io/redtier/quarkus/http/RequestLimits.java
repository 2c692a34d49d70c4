package io.redtier.quarkus.http;

import io.quarkus.runtime.StartupEvent;
import io.redtier.runtime.Decision;
import io.redtier.runtime.Redtier;
import io.redtier.runtime.RequestAttributes;
import io.redtier.runtime.document.Network;
import io.redtier.runtime.policy.UntrustedProxies;
import io.redtier.runtime.proxy.ProxyRateLimiter;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.RoutingContext;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.core.MultivaluedMap;
import jakarta.ws.rs.core.UriInfo;
import java.net.InetAddress;
import java.security.Principal;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.eclipse.microprofile.config.inject.ConfigProperty;

/** Decides about HTTP requests by the limits of the policy document, which say themselves what they count. Thread-safe. */
@ApplicationScoped
public class RequestLimits {
    private final ProxyRateLimiter limiter;
    private final boolean enabled;
    private final List<Network> proxies;
    private final UntrustedProxies untrusted;

    /**
     * Decides with the limits of this process.
     *
     * @param proxies networks such as 10.0.0.0/8 whose {@code X-Forwarded-For} is believed
     */
    @Inject
    RequestLimits(
            Redtier redtier,
            @ConfigProperty(name = "redtier.filter.enabled", defaultValue = "true") boolean enabled,
            @ConfigProperty(name = "redtier.filter.trusted-proxies") Optional<List<String>> proxies) {
        this.limiter = redtier.internals().limiter().withPermits();
        this.untrusted = redtier.internals().untrustedProxies();
        this.enabled = enabled;
        this.proxies = proxies.orElse(List.of()).stream().map(Network::parse).toList();
    }

    /** Has a wrong setting end the start rather than each request. */
    void start(@Observes StartupEvent event) {}

    ProxyRateLimiter limiter() {
        return limiter;
    }

    boolean isEnabled() {
        return enabled;
    }

    /** Counts a request; may wait for Redis. */
    Decision check(RequestAttributes request) {
        return limiter.check(request);
    }

    /** What limits may look at. */
    RequestAttributes attributes(ContainerRequestContext context, HttpServerRequest connection) {
        MultivaluedMap<String, String> headers = context.getHeaders();
        MultivaluedMap<String, String> query = context.getUriInfo().getQueryParameters();
        Principal user = context.getSecurityContext() == null
                ? null
                : context.getSecurityContext().getUserPrincipal();
        return from(connection, name -> headers.getOrDefault(name, List.of()))
                .method(context.getMethod())
                .path(path(context.getUriInfo()))
                .principal(user == null ? "" : user.getName())
                .headers(name -> single(headers.get(name)))
                .queries(name -> single(query.get(name)))
                .preflight(context.getMethod().equals("OPTIONS")
                        && headers.containsKey("Origin")
                        && headers.containsKey("Access-Control-Request-Method"))
                .build();
    }

    /** Returns the attributes of a request that is not for a REST endpoint. */
    RequestAttributes attributes(RoutingContext routing) {
        HttpServerRequest request = routing.request();
        return from(request, request.headers()::getAll)
                .method(request.method().name())
                .path(routing.normalizedPath())
                .headers(name -> single(request.headers().getAll(name)))
                .queries(name -> single(routing.queryParam(name)))
                .build();
    }

    /** With the prefix of all endpoints, as clients write it. */
    private static String path(UriInfo uri) {
        String prefix = uri.getBaseUri().getPath();
        String path = uri.getPath();
        return (prefix.endsWith("/") ? prefix.substring(0, prefix.length() - 1) : prefix)
                + (path.startsWith("/") ? path : "/" + path);
    }

    private RequestAttributes.Builder from(HttpServerRequest connection, Function<String, List<String>> headers) {
        InetAddress peer =
                Network.address(connection.remoteAddress().hostAddress()).orElseGet(InetAddress::getLoopbackAddress);
        List<String> forwarded = headers.apply("X-Forwarded-For");
        return RequestAttributes.builder()
                .rawPath(connection.path())
                .clientIp(untrusted.clientOf(peer, forwarded, proxies).getHostAddress())
                .forwardingHeaders(headers, proxies)
                .fromTrustedProxy(proxies.stream().anyMatch(proxy -> proxy.contains(peer)));
    }

    private static String single(List<String> values) {
        if (values == null || values.isEmpty()) {
            return "";
        }
        return values.size() == 1 ? values.get(0) : RequestAttributes.REPEATED;
    }
}
