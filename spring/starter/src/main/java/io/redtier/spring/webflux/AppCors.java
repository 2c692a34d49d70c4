package io.redtier.spring.webflux;

import java.util.List;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.util.function.SingletonSupplier;
import org.springframework.web.cors.reactive.CorsUtils;
import org.springframework.web.cors.reactive.CorsWebFilter;
import org.springframework.web.reactive.HandlerMapping;
import org.springframework.web.server.ServerWebExchange;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Applies the app's CORS rules to a request that a filter answers before WebFlux would apply them. Thread-safe. */
final class AppCors {
    private final SingletonSupplier<List<CorsWebFilter>> filters;
    private final SingletonSupplier<List<HandlerMapping>> mappings;

    /** Looks the beans up at the first rejection, because filters are created before them. */
    AppCors(BeanFactory beans) {
        filters = SingletonSupplier.of(
                () -> beans.getBeanProvider(CorsWebFilter.class).orderedStream().toList());
        mappings = SingletonSupplier.of(() ->
                beans.getBeanProvider(HandlerMapping.class).orderedStream().toList());
    }

    /** Adds the CORS headers, if the app allows the origin. */
    Mono<Void> apply(ServerWebExchange exchange) {
        if (!CorsUtils.isCorsRequest(exchange.getRequest()) || CorsUtils.isPreFlightRequest(exchange.getRequest())) {
            return Mono.empty();
        }
        // A mapping applies addCorsMappings and @CrossOrigin when it finds the handler. A request that no handler
        // accepts has no rules.
        return Flux.fromIterable(filters.obtain())
                .concatMap(filter -> filter.filter(exchange, same -> Mono.empty()))
                .thenMany(Flux.fromIterable(mappings.obtain()))
                .concatMap(mapping -> mapping.getHandler(exchange))
                .next()
                .onErrorComplete()
                .then();
    }
}
