package io.redtier.spring.webflux;

import org.springframework.http.server.reactive.HttpHandler;
import org.springframework.http.server.reactive.HttpHandlerDecoratorFactory;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/**
 * Starts each request in a separate task of its connection's event loop. Stateless.
 *
 * <p>After a Redis call, a thread of the library writes the response, and the client's next request can arrive before that
 * thread has finished. Reactor Netty queues such a request. If it then completes synchronously, as a rejection from memory
 * does, the server stops reading the connection (reactor/reactor-netty#4361, in 1.2.18 and 1.3.7).
 */
final class EventLoopDispatch implements HttpHandlerDecoratorFactory {

    @Override
    public HttpHandler apply(HttpHandler handler) {
        return (request, response) -> {
            Mono<Void> handled = handler.handle(request, response);
            return Connection.eventLoop(request)
                    .map(loop -> handled.subscribeOn(Schedulers.fromExecutor(loop)))
                    .orElse(handled);
        };
    }
}
