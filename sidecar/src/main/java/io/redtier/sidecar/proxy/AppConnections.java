package io.redtier.sidecar.proxy;

import io.redtier.sidecar.config.SidecarConfig;
import io.redtier.sidecar.http.AppAddress;
import io.redtier.sidecar.http.AppPool;
import io.redtier.sidecar.http.Http2Windows;
import io.redtier.sidecar.http.UnreadableResponseException;
import io.redtier.sidecar.internals.QueuedMessages;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientConfig;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.http.PoolOptions;
import io.vertx.core.net.SocketAddress;
import java.time.Duration;

/** Pools connections to the app. For one event loop. */
final class AppConnections {
    private static final int MAX_CONNECTIONS = 2048;
    /** Many servers allow 100 streams on each, and those of gRPC may last for days. */
    private static final int MAX_HTTP2_CONNECTIONS = 16;
    /**
     * Unless the app says another time. Under load some connections are needed now and then only, and to open them anew each
     * time would delay all other requests.
     */
    private static final Duration KEEP_ALIVE = Duration.ofSeconds(5);

    private static final Duration CLEANER_PERIOD = Duration.ofMillis(500);

    private final Vertx vertx;
    private final SidecarConfig config;
    private final Handler<HttpConnection> onOpen;
    private final AppAddress address;
    private final AppPool pooled;
    private final AppPool unpooled;
    private final ConnectionReuse reuse;
    private final LargeHeadBudget largeHeads;

    AppConnections(
            Vertx vertx,
            SidecarConfig config,
            ConnectionReuse reuse,
            LargeHeadBudget largeHeads,
            Handler<HttpConnection> onOpen) {
        this.largeHeads = largeHeads;
        this.reuse = reuse;
        this.onOpen = onOpen;
        this.vertx = vertx;
        this.config = config;
        this.address = new AppAddress(config);
        this.pooled = pool(true);
        this.unpooled = pool(false);
    }

    LargeHeadBudget largeHeads() {
        return largeHeads;
    }

    /** Reuses connections. */
    AppPool pooled() {
        return pooled;
    }

    /** Opens a connection for each request. */
    AppPool unpooled() {
        return unpooled;
    }

    /** Returns a pool for upgrades, which need HTTP/1.1 even with an H2c app, and connections that no other client has used. */
    AppPool forUpgrades() {
        return new AppPool(address, source -> client(options().setProtocolVersion(HttpVersion.HTTP_1_1), source));
    }

    /** Whether connections may be reused. */
    boolean areTrusted() {
        return reuse.isAllowed();
    }

    private AppPool pool(boolean keepAlive) {
        return new AppPool(address, source -> client(options().setKeepAlive(keepAlive), source));
    }

    private HttpClient client(HttpClientOptions options, String source) {
        // Vert.x ignores the local address of HttpClientOptions.
        HttpClientConfig settings = new HttpClientConfig(options);
        settings.getTcpConfig().setLocalAddress(source == null ? null : SocketAddress.inetSocketAddress(0, source));
        return AppAddress.clientBuilder(vertx)
                .with(settings)
                .with(new PoolOptions()
                        .setHttp1MaxSize(MAX_CONNECTIONS)
                        .setHttp2MaxSize(MAX_HTTP2_CONNECTIONS)
                        .setCleanerPeriod((int) CLEANER_PERIOD.toMillis()))
                .withConnectHandler(connection -> {
                    AppCodec.install(
                            connection, UnreadableResponseException.MAX_HEADER_BYTES, largeHeads, reuse::suspend);
                    InterimResponses.install(connection);
                    QueuedMessages.protect(connection);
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
                    .setHttp2KeepAliveTimeout((int) KEEP_ALIVE.toSeconds())
                    .setHttp2ConnectionWindowSize(Http2Windows.CONNECTION);
            options.getInitialSettings()
                    .setInitialWindowSize(Http2Windows.STREAM)
                    .setMaxHeaderListSize(UnreadableResponseException.MAX_HEADER_BYTES);
        }
        return options;
    }
}
