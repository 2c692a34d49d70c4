package io.redtier.sidecar.proxy;

import io.redtier.sidecar.config.SidecarConfig;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.http.PoolOptions;
import io.vertx.core.net.SocketAddress;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Pools connections to the app. For one event loop. */
final class AppConnections {
    private static final Logger LOG = LoggerFactory.getLogger(AppConnections.class);
    private static final int MAX_CONNECTIONS = 2048;
    /** Many servers allow 100 streams on each, and those of gRPC may last for days. */
    private static final int MAX_HTTP2_CONNECTIONS = 16;
    /**
     * Unless the app says another time. Under load some connections are needed now and then only, and to open them anew each
     * time would delay all other requests.
     */
    private static final Duration KEEP_ALIVE = Duration.ofSeconds(5);

    private static final Duration CLEANER_PERIOD = Duration.ofMillis(500);
    /** So long an app that sends more than it has announced gets each request on a new connection. */
    private static final Duration DISTRUST = Duration.ofMinutes(10);

    private final Vertx vertx;
    private final SidecarConfig config;
    private final Handler<HttpConnection> onOpen;
    private final HttpClient pooled;
    private final HttpClient unpooled;
    private long trustedFrom = System.nanoTime();

    AppConnections(Vertx vertx, SidecarConfig config, Handler<HttpConnection> onOpen) {
        this.onOpen = onOpen;
        this.vertx = vertx;
        this.config = config;
        this.pooled = client(options());
        this.unpooled = client(options().setKeepAlive(false));
    }

    SocketAddress address() {
        return SocketAddress.inetSocketAddress(config.appPort(), config.appHost());
    }

    /** Reuses connections. */
    HttpClient pooled() {
        return pooled;
    }

    /** Opens a connection for each request. */
    HttpClient unpooled() {
        return unpooled;
    }

    /** Has connections that no other client has used: for upgrades, which can't be retried. */
    HttpClient forUpgrades() {
        return client(options());
    }

    /** Whether connections may be reused. */
    boolean areTrusted() {
        return System.nanoTime() - trustedFrom >= 0;
    }

    /**
     * Bytes after a response may come so late that the next request has been sent on their connection, and would be taken for
     * its response. Nothing tells them apart, so for a while connections are not reused.
     *
     * @param target of the request whose response was followed by more
     */
    private void distrust(String target) {
        if (areTrusted()) {
            LOG.warn(
                    "the app sent more data than its response headers declared for {}, so each request gets"
                            + " a dedicated connection for {} minutes; make Content-Length count bytes, not"
                            + " characters, and send no body with 204 or 304 or in response to HEAD",
                    target == null ? "no request" : target.split("\\?", 2)[0],
                    DISTRUST.toMinutes());
        }
        trustedFrom = System.nanoTime() + DISTRUST.toNanos();
    }

    private HttpClient client(HttpClientOptions options) {
        return vertx.httpClientBuilder()
                .with(options)
                .with(new PoolOptions()
                        .setHttp1MaxSize(MAX_CONNECTIONS)
                        .setHttp2MaxSize(MAX_HTTP2_CONNECTIONS)
                        .setCleanerPeriod((int) CLEANER_PERIOD.toMillis()))
                .withConnectHandler(connection -> {
                    AppCodec.install(connection, 2 * ProxyVerticle.MAX_HEAD, this::distrust);
                    onOpen.handle(connection);
                })
                .build();
    }

    private HttpClientOptions options() {
        HttpClientOptions options = new HttpClientOptions()
                .setKeepAliveTimeout((int) KEEP_ALIVE.toSeconds())
                .setConnectTimeout((int) Duration.ofSeconds(5).toMillis());
        if (config.appProtocol() == SidecarConfig.AppProtocol.H2c) {
            options.setProtocolVersion(HttpVersion.HTTP_2)
                    .setHttp2ClearTextUpgrade(false)
                    .setHttp2ConnectionWindowSize(ProxyVerticle.HTTP2_WINDOW);
        }
        return options;
    }
}
