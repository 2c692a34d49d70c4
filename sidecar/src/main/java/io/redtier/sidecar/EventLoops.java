package io.redtier.sidecar;

import io.netty.util.NettyRuntime;
import io.redtier.sidecar.internals.LatePortTransport;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.file.FileSystemOptions;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Starts Vert.x for the sidecar and for the rate limit service. */
final class EventLoops {
    private static final int START_SECONDS = 30;

    private EventLoops() {}

    static Vertx start() {
        // No files are served, so none need be unpacked: the root of the file system is read-only.
        VertxOptions options = new VertxOptions()
                .setPreferNativeTransport(true)
                .setFileSystemOptions(
                        new FileSystemOptions().setFileCachingEnabled(false).setClassPathResolvingEnabled(false))
                // One more for health and metrics.
                .setEventLoopPoolSize(proxyCount() + 1);
        return LatePortTransport.prefer(Vertx.builder().with(options)).build();
    }

    /**
     * Returns the number of event loops for requests, one per two CPUs. Other threads need CPUs too, and the more requests
     * an event loop has, the more of them share a round trip to Redis.
     */
    static int count() {
        return Math.max(1, NettyRuntime.availableProcessors() / 2);
    }

    /**
     * Returns the number of event loops for the proxy: as {@link #count}, but two from two CPUs on. Forwarding, hits in the
     * near cache and reserved tokens need no other thread, so one event loop would leave the second CPU idle.
     */
    static int proxyCount() {
        return Math.max(count(), Math.min(2, NettyRuntime.availableProcessors()));
    }

    /** @throws IllegalStateException if the future fails or takes too long */
    static <T> T await(Future<T> future) {
        try {
            return future.toCompletionStage().toCompletableFuture().get(START_SECONDS, TimeUnit.SECONDS);
        } catch (ExecutionException e) {
            throw new IllegalStateException(e.getCause().getMessage(), e.getCause());
        } catch (TimeoutException e) {
            throw new IllegalStateException("the event loops have not responded for " + START_SECONDS + " s", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted", e);
        }
    }
}
