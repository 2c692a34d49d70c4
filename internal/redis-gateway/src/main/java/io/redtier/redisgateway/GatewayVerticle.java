package io.redtier.redisgateway;

import io.redtier.redisgateway.GatewayConfig.Route;
import io.vertx.core.AbstractVerticle;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.ClientSSLOptions;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetClientOptions;
import io.vertx.core.net.NetServer;
import io.vertx.core.net.NetServerOptions;
import io.vertx.core.net.NetSocket;
import io.vertx.core.net.ServerSSLOptions;
import io.vertx.core.net.SocketAddress;
import io.vertx.core.net.TCPSSLOptions;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Connects clients with servers, on one event loop; those of other verticles share its ports. */
final class GatewayVerticle extends AbstractVerticle {
    private static final Logger LOG = LoggerFactory.getLogger(GatewayVerticle.class);
    private static final int CONNECT_MILLIS = 5000;
    /** Pods see a renewed certificate within two minutes; it is valid for weeks then. */
    private static final long RENEWAL_MILLIS = 30_000;

    private final GatewayConfig config;
    private final String listenHost;
    private final NodeDirectory directory;
    private final List<NetServer> servers = new ArrayList<>();
    private NetClient client;

    GatewayVerticle(GatewayConfig config, String listenHost, NodeDirectory directory) {
        this.config = config;
        this.listenHost = listenHost;
        this.directory = directory;
    }

    @Override
    public void start(Promise<Void> started) {
        client = vertx.createNetClient(clientOptions());
        List<Future<NetServer>> listening = new ArrayList<>();
        for (Route route : config.routes()) {
            NetServer server = vertx.createNetServer(serverOptions());
            servers.add(server);
            listening.add(server.connectHandler(accepted -> connect(accepted, route))
                    .exceptionHandler(e -> LOG.debug("A client connection failed", e))
                    .listen(route.listen(), listenHost));
        }
        if (config.hasTls()) {
            vertx.setPeriodic(RENEWAL_MILLIS, timer -> renew());
        }
        Future.all(listening).<Void>mapEmpty().onComplete(started);
    }

    /** Redis notices clients that vanish by itself, but sees only the gateway; load balancers forget who is silent. */
    private static void keepAlive(TCPSSLOptions options) {
        options.setTcpNoDelay(true)
                .setTcpKeepAlive(true)
                .setTcpKeepAliveIdleSeconds(60)
                .setTcpKeepAliveIntervalSeconds(15)
                .setTcpKeepAliveCount(4);
    }

    private NetServerOptions serverOptions() {
        NetServerOptions options = new NetServerOptions();
        keepAlive(options);
        if (config.hasTls()) {
            ServerSSLOptions tls = TlsOptions.forClients(TlsOptions.read(Path.of(config.certificate())), config);
            tls.getEnabledCipherSuites().forEach(options::addEnabledCipherSuite);
            options.setSsl(true)
                    .setEnabledSecureTransportProtocols(tls.getEnabledSecureTransportProtocols())
                    .setKeyCertOptions(tls.getKeyCertOptions())
                    .setTrustOptions(tls.getTrustOptions())
                    .setClientAuth(tls.getClientAuth());
        }
        return options;
    }

    private NetClientOptions clientOptions() {
        NetClientOptions options = new NetClientOptions().setConnectTimeout(CONNECT_MILLIS);
        keepAlive(options);
        if (config.hasTls()) {
            ClientSSLOptions tls = TlsOptions.read(Path.of(config.certificate()));
            options.setSsl(true)
                    .setHostnameVerificationAlgorithm(tls.getHostnameVerificationAlgorithm())
                    .setKeyCertOptions(tls.getKeyCertOptions())
                    .setTrustOptions(tls.getTrustOptions());
        }
        return options;
    }

    /** Open connections keep the certificate that they have. */
    void renew() {
        vertx.executeBlocking(() -> TlsOptions.read(Path.of(config.certificate())))
                .onSuccess(tls -> {
                    client.updateSSLOptions(tls);
                    servers.forEach(server -> server.updateSSLOptions(TlsOptions.forClients(tls, config)));
                })
                .onFailure(e -> LOG.warn("cannot reload the certificate; keeping the current one: {}", e.getMessage()));
    }

    private void connect(NetSocket accepted, Route route) {
        Backpressure.setReading(accepted.pause(), false);
        AtomicBoolean left = new AtomicBoolean();
        accepted.closeHandler(closed -> left.set(true));
        vertx.executeBlocking(() -> address(route), false)
                .compose(client::connect)
                .onSuccess(server -> {
                    if (left.get()) {
                        server.close();
                    } else {
                        join(accepted, server, route);
                    }
                })
                .onFailure(e -> {
                    LOG.warn("cannot connect to {}:{}: {}", route.host(), route.port(), e.getMessage());
                    accepted.close();
                });
    }

    /** Where the server is now, under the name that its certificate has. */
    private SocketAddress address(Route route) throws IOException {
        InetAddress found = InetAddress.getByName(route.host());
        InetAddress named = config.hasTls() ? InetAddress.getByAddress(config.certified(), found.getAddress()) : found;
        return SocketAddress.inetSocketAddress(new InetSocketAddress(named, route.port()));
    }

    private void join(NetSocket accepted, NetSocket server, Route route) {
        Commands commands = new Commands();
        ReplyRewriter answers = new ReplyRewriter(commands, route.sentinel(), directory);
        carry(accepted, server, chunk -> {
            commands.observe(chunk);
            return chunk;
        });
        carry(server, accepted, answers::passOn);
        Backpressure.setReading(accepted, true);
        accepted.resume();
    }

    private static void carry(NetSocket from, NetSocket to, UnaryOperator<Buffer> change) {
        from.handler(chunk -> {
            Buffer changed = change.apply(chunk);
            if (changed.length() > 0) {
                Backpressure.write(changed, from, to);
            }
        });
        from.exceptionHandler(e -> LOG.debug("A connection failed", e));
        // Not when it is closed: what it has said before may still wait.
        from.endHandler(ended -> to.end());
    }
}
