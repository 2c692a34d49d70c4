package io.redtier.spring.webflux;

import io.redtier.runtime.AdmittedRequest;
import io.redtier.runtime.AsyncRateLimiter;
import io.redtier.runtime.Decision;
import io.redtier.runtime.RateLimitHeaders;
import io.redtier.runtime.document.Network;
import io.redtier.runtime.policy.UntrustedProxies;
import io.redtier.spring.http.ClientRequest;
import io.redtier.spring.http.ProbeEndpoints;
import io.redtier.spring.http.Refusal;
import java.net.InetSocketAddress;
import java.security.Principal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.springframework.core.Ordered;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatusCode;
import org.springframework.http.server.PathContainer;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.http.server.reactive.ServerHttpResponse;
import org.springframework.web.cors.reactive.CorsUtils;
import org.springframework.web.server.ServerWebExchange;
import org.springframework.web.server.WebFilter;
import org.springframework.web.server.WebFilterChain;
import reactor.core.publisher.Mono;

/** As the filter of Spring MVC does, checks requests against the limits of the policy document; holds no thread meanwhile. */
final class RateLimitWebFilter implements WebFilter, Ordered {

    private final AsyncRateLimiter limiter;
    private final Supplier<Set<String>> costHeaders;
    private final List<Network> proxies;
    private final UntrustedProxies untrusted;
    private final ProbeEndpoints probes;
    private final AppCors cors;
    private final int order;

    /** @param proxies whose X-Forwarded-For is believed */
    RateLimitWebFilter(
            AsyncRateLimiter limiter,
            Supplier<Set<String>> costHeaders,
            List<Network> proxies,
            UntrustedProxies untrusted,
            ProbeEndpoints probes,
            AppCors cors,
            int order) {
        this.cors = cors;
        this.limiter = limiter.withPermits();
        this.costHeaders = costHeaders;
        this.proxies = proxies;
        this.untrusted = untrusted;
        this.probes = probes;
        this.order = order;
    }

    @Override
    public int getOrder() {
        return order;
    }

    @Override
    public Mono<Void> filter(ServerWebExchange exchange, WebFilterChain chain) {
        return exchange.getPrincipal()
                .map(Principal::getName)
                .map(Optional::of)
                .defaultIfEmpty(Optional.empty())
                .flatMap(user -> check(exchange, chain, user.orElse(null)));
    }

    private Mono<Void> check(ServerWebExchange exchange, WebFilterChain chain, String user) {
        CompletableFuture<Decision> decided = limiter.check(
                        probes.exempt(read(exchange.getRequest(), user).attributes(proxies, untrusted)))
                .toCompletableFuture();
        CompletableFuture<Optional<AdmittedRequest>> tracked = decided.thenApply(limiter::track);
        // If the client leaves while Redis decides, the permits are released as soon as they are granted.
        Runnable finish = () -> {
            var unused = tracked.thenAccept(admitted -> admitted.ifPresent(AdmittedRequest::finish));
        };
        return Mono.fromFuture(tracked, true)
                .flatMap(admitted -> {
                    takeCosts(exchange.getResponse(), admitted);
                    if (admitted.isPresent()) {
                        reportStatus(exchange.getResponse(), admitted.get());
                    }
                    return answer(exchange, chain, decided.join());
                })
                .doOnTerminate(finish)
                .doOnCancel(finish);
    }

    private static void reportStatus(ServerHttpResponse response, AdmittedRequest admitted) {
        response.beforeCommit(() -> Mono.fromRunnable(() -> {
            HttpStatusCode status = response.getStatusCode();
            admitted.responded(status == null ? 200 : status.value());
        }));
    }

    private void takeCosts(ServerHttpResponse response, Optional<AdmittedRequest> admitted) {
        for (String name : costHeaders.get()) {
            response.beforeCommit(() -> Mono.fromRunnable(() -> {
                List<String> costs = values(response.getHeaders(), name);
                if (!costs.isEmpty()) {
                    admitted.ifPresent(request -> costs.forEach(cost -> request.report(name, cost)));
                    // The method that removes a header differs between Spring 6 and 7.
                    response.getHeaders().put(name, new ArrayList<>());
                }
            }));
        }
    }

    private Mono<Void> answer(ServerWebExchange exchange, WebFilterChain chain, Decision decision) {
        if (!decision.allowed()) {
            Refusal refusal =
                    Refusal.of(decision, exchange.getRequest().getHeaders().getFirst(HttpHeaders.CONTENT_TYPE));
            return cors.apply(exchange).then(Mono.defer(() -> RefusalHandler.send(exchange, refusal)));
        }
        exchange.getAttributes().put(Decision.class.getName(), decision);
        RateLimitHeaders.of(decision).forEach(exchange.getResponse().getHeaders()::set);
        return decision.delay().isZero()
                ? chain.filter(exchange)
                : Mono.delay(decision.delay()).then(chain.filter(exchange));
    }

    private static ClientRequest read(ServerHttpRequest request, String user) {
        InetSocketAddress peer = Connection.peer(request);
        return new ClientRequest(
                request.getMethod().name(),
                path(request),
                request.getPath().value(),
                request.getURI().getRawQuery(),
                peer == null || peer.getAddress() == null
                        ? ""
                        : peer.getAddress().getHostAddress(),
                user,
                CorsUtils.isPreFlightRequest(request),
                name -> values(request.getHeaders(), name));
    }

    /** As controllers are found by it: decoded, without parameters of its segments. */
    private static String path(ServerHttpRequest request) {
        return request.getPath().elements().stream()
                .map(element ->
                        element instanceof PathContainer.PathSegment segment ? segment.valueToMatch() : element.value())
                .collect(Collectors.joining());
    }

    /** What asks for one header is another method in Spring 7 than in 6. */
    private static List<String> values(HttpHeaders headers, String name) {
        List<String> found = new ArrayList<>();
        headers.forEach((header, values) -> {
            if (header.equalsIgnoreCase(name)) {
                found.addAll(values);
            }
        });
        return found;
    }
}
