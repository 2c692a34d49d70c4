package io.redtier.sidecar.http;

import io.vertx.core.Future;
import io.vertx.core.http.HttpServer;
import java.io.IOException;

/** Opens the ports of HTTP servers. */
public final class Listeners {
    private Listeners() {}

    /** Starts to listen. A failure names the address, which the error of the operating system does not. */
    public static Future<HttpServer> listen(HttpServer server, int port, String host) {
        return server.listen(port, host)
                .recover(cause -> Future.failedFuture(new IOException(
                        "port " + Math.max(0, port) + " of " + host + " is unavailable (" + cause.getMessage()
                                + "); free it or configure another",
                        cause)));
    }
}
