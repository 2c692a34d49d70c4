package io.redtier.spring.webflux;

import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.concurrent.Executor;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.http.server.reactive.ServerHttpRequestDecorator;
import org.springframework.util.ClassUtils;

/** Reads properties of the connection of a request. Stateless. */
final class Connection {

    private static final boolean IS_NETTY =
            ClassUtils.isPresent("reactor.netty.http.server.HttpServerRequest", Connection.class.getClassLoader());

    private Connection() {}

    /**
     * The address of the connection. On Kubernetes Spring Boot has Netty give the one that anybody can write into {@code
     * X-Forwarded-For}.
     */
    static InetSocketAddress peer(ServerHttpRequest request) {
        InetSocketAddress connected = IS_NETTY ? Netty.peer(request) : null;
        return connected == null ? request.getRemoteAddress() : connected;
    }

    /** Returns the event loop of the connection, if the server is Reactor Netty. */
    static Optional<Executor> eventLoop(ServerHttpRequest request) {
        return Optional.ofNullable(IS_NETTY ? Netty.eventLoop(request) : null);
    }

    /** Returns null for a request without a server, such as a mock request of {@code WebTestClient}. */
    private static Object nativeRequest(ServerHttpRequest request) {
        try {
            return ServerHttpRequestDecorator.getNativeRequest(request);
        } catch (IllegalStateException | IllegalArgumentException noServer) {
            return null;
        }
    }

    /** Apart, since other servers lack its types. */
    private static final class Netty {

        static InetSocketAddress peer(ServerHttpRequest request) {
            return nativeRequest(request) instanceof reactor.netty.http.server.HttpServerRequest connection
                    ? (InetSocketAddress) connection.connectionRemoteAddress()
                    : null;
        }

        static Executor eventLoop(ServerHttpRequest request) {
            return nativeRequest(request) instanceof reactor.netty.Connection connection
                    ? connection.channel().eventLoop()
                    : null;
        }
    }
}
