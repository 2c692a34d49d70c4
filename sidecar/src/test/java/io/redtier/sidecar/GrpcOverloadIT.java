package io.redtier.sidecar;

import static io.redtier.sidecar.ApiWorld.patiently;
import static org.assertj.core.api.Assertions.assertThat;

import io.envoyproxy.envoy.service.ratelimit.v3.RateLimitRequest;
import io.envoyproxy.envoy.service.ratelimit.v3.RateLimitResponse;
import io.envoyproxy.envoy.service.ratelimit.v3.RateLimitServiceGrpc;
import io.grpc.ManagedChannel;
import io.netty.util.concurrent.EventExecutor;
import io.redtier.sidecar.proxy.LoadLimits;
import io.vertx.core.internal.VertxInternal;
import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.Phaser;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;

/** Envoy's calls meet a rate limit service whose event loops have slow passes. */
@Timeout(300)
class GrpcOverloadIT {
    private final List<ManagedChannel> channels = new ArrayList<>();
    private final List<Future<?>> watched = new ArrayList<>();
    private final AtomicLong mostInOnePass = new AtomicLong();
    private final List<RawClient> queued = new ArrayList<>();
    /** Keeps all event loops busy simultaneously, so that none starts a batch during a measurement. */
    private final Phaser passes = new Phaser(EventLoops.proxyCount() + 1);

    private ServiceWorld world;

    @BeforeEach
    void start(@TempDir Path directory) throws Exception {
        world = new ServiceWorld(directory, new LoadLimits(1000, 1200, 100, 100), documents -> documents
                .route("/", "api")
                .limit("api", "per-ip", "{'rate':{'limit':400,'window':'24h'},'algorithm':'TokenBucket'}")
                .route("/queue", "queue")
                .limit(
                        "queue",
                        "slow",
                        "{'algorithm':'LeakyBucket','rate':{'limit':1,'window':'1m','queueSize':1000}}"));
        // At least two of the connections share an event loop.
        for (int i = 0; i <= EventLoops.count(); i++) {
            channels.add(EnvoyProtocolIT.channel(world.service.grpcPort()));
            call(channels.get(i), world.newClient(), "/").get();
        }
    }

    private void slowDown() throws ReflectiveOperationException {
        Field vertx = RateLimitService.class.getDeclaredField("vertx");
        vertx.setAccessible(true);
        ((VertxInternal) vertx.get(world.service)).eventLoopGroup().forEach(this::schedulePass);
    }

    @AfterEach
    void stop() throws IOException {
        passes.forceTermination();
        for (RawClient check : queued) {
            check.close();
        }
        channels.forEach(ManagedChannel::shutdownNow);
        world.close();
    }

    @Test
    void callsThatAreRejectedForLackOfMemoryStartTheShedding() throws Exception {
        // A few large checks fill the queues' share, far below the number of requests at which the server answers 503.
        for (int i = 0; i < 52; i++) {
            queued.add(new RawClient(world.service.httpPort()));
            queued.get(i)
                    .send("GET /check/ext-authz/queue HTTP/1.1\r\nHost: " + ServiceWorld.HOST
                            + "\r\nX-Forwarded-For: 203.0.113.2\r\nCookie: " + "c".repeat(92_000) + "\r\n\r\n");
        }
        patiently().until(() -> hasShed("requests"));
        slowDown();
        patiently().until(() -> {
            watched.removeIf(Future::isDone);
            for (int i = 0; watched.size() < 40 * channels.size(); i++) {
                watched.add(call(channels.get(i % channels.size()), "203.0.113.2", "/queue"));
            }
            return hasShed("cpu");
        });
    }

    @Test
    void aBurstIsCountedExactly() throws Exception {
        slowDown();
        int allowed = 0;
        for (Future<RateLimitResponse> call : burst(channels.get(0), 1000)) {
            allowed += call.get().getOverallCode() == RateLimitResponse.Code.OK ? 1 : 0;
        }
        assertThat(allowed).isEqualTo(400);
    }

    @Test
    void aBusyEventLoopDecidesHundredsOfCallsInOnePass() throws Exception {
        slowDown();
        AtomicInteger clients = new AtomicInteger();
        patiently().until(() -> {
            // Distinct clients, so that each call adds a key.
            while (watched.stream().filter(call -> !call.isDone()).count() < 600) {
                watched.add(call(
                        channels.get(0),
                        "11.0." + clients.incrementAndGet() / 256 % 256 + "." + clients.get() % 256,
                        "/"));
            }
            return mostInOnePass.get() > 300;
        });
    }

    private boolean hasShed(String limit) {
        return world.get(world.service.managementPort(), "/metrics")
                .body()
                .matches("(?s).*shed_total\\{limit=\"" + limit + "\"} [1-9].*");
    }

    private List<Future<RateLimitResponse>> burst(ManagedChannel channel, int count) {
        List<Future<RateLimitResponse>> calls = new ArrayList<>();
        while (calls.size() < count) {
            calls.add(call(channel, "203.0.113.1", "/"));
        }
        return calls;
    }

    private static Future<RateLimitResponse> call(ManagedChannel channel, String client, String path) {
        return RateLimitServiceGrpc.newFutureStub(channel)
                .shouldRateLimit(RateLimitRequest.newBuilder()
                        .addDescriptors(EnvoyProtocolIT.descriptor(
                                "remote_address", client, "host", ServiceWorld.HOST, "method", "GET", "path", path))
                        .build());
    }

    private void schedulePass(EventExecutor loop) {
        Runnable pass = () -> {
            if (passes.arriveAndAwaitAdvance() >= 0) {
                try (Jedis redis = world.jedis()) {
                    long before = redis.dbSize();
                    LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(600));
                    mostInOnePass.accumulateAndGet(redis.dbSize() - before, Math::max);
                }
                passes.arriveAndAwaitAdvance();
                schedulePass(loop);
            }
        };
        var unused = loop.schedule(pass, 0, TimeUnit.NANOSECONDS);
    }
}
