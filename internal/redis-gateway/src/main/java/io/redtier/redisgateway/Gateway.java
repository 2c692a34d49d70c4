package io.redtier.redisgateway;

import io.netty.util.NettyRuntime;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.file.FileSystemOptions;
import java.security.Security;
import java.util.Map;
import java.util.concurrent.CompletionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Leads clients outside Kubernetes to each node of a RedisCluster, and puts the addresses that they can reach into what the nodes
 * say of each other. Users log in to Redis itself. To be closed; thread-safe.
 */
public final class Gateway implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Gateway.class);
    private static final long LOOK_MILLIS = 1000;
    /** Names are looked up this often when nobody has asked for an unknown address. */
    private static final int LOOKS = 10;

    private final Vertx vertx;

    private Gateway(Vertx vertx) {
        this.vertx = vertx;
    }

    /**
     * Listens.
     *
     * @param environment {@code REDTIER_GATEWAY}, and {@code REDTIER_LISTEN_HOST}, default all addresses
     * @throws IllegalArgumentException with what is wrong with it
     */
    public static Gateway start(Map<String, String> environment) {
        GatewayConfig config = GatewayConfig.from(environment);
        // A pod that is made anew has another address within seconds.
        Security.setProperty("networkaddress.cache.ttl", "1");
        Security.setProperty("networkaddress.cache.negative.ttl", "1");
        NodeDirectory directory = new NodeDirectory(config);
        Vertx vertx = Vertx.vertx(new VertxOptions()
                .setPreferNativeTransport(true)
                .setEventLoopPoolSize(2 * NettyRuntime.availableProcessors())
                .setFileSystemOptions(
                        new FileSystemOptions().setFileCachingEnabled(false).setClassPathResolvingEnabled(false)));
        Gateway gateway = new Gateway(vertx);
        directory.refresh();
        int[] looks = {0};
        vertx.setPeriodic(LOOK_MILLIS, timer -> {
            if (directory.isOutdated() || ++looks[0] % LOOKS == 0) {
                vertx.executeBlocking(() -> {
                    directory.refresh();
                    return null;
                });
            }
        });
        String host = environment.getOrDefault("REDTIER_LISTEN_HOST", "0.0.0.0");
        try {
            vertx.deployVerticle(
                            () -> new GatewayVerticle(config, host, directory),
                            new DeploymentOptions().setInstances(NettyRuntime.availableProcessors()))
                    .toCompletionStage()
                    .toCompletableFuture()
                    .join();
        } catch (CompletionException e) {
            gateway.close();
            throw new IllegalStateException(e.getCause().getMessage(), e);
        }
        LOG.info(
                "routing from {} to {} nodes and Services",
                config.host(),
                config.routes().size());
        return gateway;
    }

    /** Ends all connections. */
    @Override
    public void close() {
        vertx.close().toCompletionStage().toCompletableFuture().join();
    }
}
