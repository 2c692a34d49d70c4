package io.redtier.sidecar.recovery;

import static io.redtier.sidecar.recovery.LoopWorld.LOOP;
import static io.redtier.sidecar.recovery.LoopWorld.WORKER;
import static io.redtier.sidecar.recovery.LoopWorld.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.ssl.SslHandler;
import io.redtier.runtime.tls.NodeSocketFactory;
import io.redtier.runtime.tls.PemContext;
import io.redtier.sidecar.recovery.LoopWorld.Response;
import io.redtier.testredis.NodeCertificate;
import io.redtier.testredis.RestartableRedis;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLHandshakeException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An event loop calls Redis with mutual TLS in all three modes, and follows the library's topology. */
class EventLoopTlsIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    @TempDir
    Path directory;

    @Test
    void inStandaloneModeADemotedNodeCountsNothing() throws IOException {
        try (LoopWorld world = start(new Deployment(directory, true))) {
            RestartableRedis node = world.redis.dataNodes.get(0);
            int remaining = world.awaitLoop("ann");
            List<String> connections = LoopWorld.loopConnections(node);

            // A replica of itself never gets in sync, and so keeps its data.
            node.run("REPLICAOF", "127.0.0.1", Integer.toString(node.server().port()));
            assertDeniedWithoutRedis(world.count("ann"));
            node.run("REPLICAOF", "NO", "ONE");

            world.awaitLoop("bob");
            assertThat(world.count("ann").remaining()).isEqualTo(remaining - 1);
            eventually(() -> assertThat(LoopWorld.loopConnections(node)).doesNotContainAnyElementsOf(connections));
        }
    }

    @Test
    void workersDecideUntilTheEventLoopHasTheNewPassword() throws IOException {
        try (LoopWorld world = start(new Deployment(directory, true))) {
            RestartableRedis node = world.redis.dataNodes.get(0);
            int[] remaining = {world.awaitLoop("ann")};
            world.redis.setPassword("second");
            LoopWorld.loopConnections(node).forEach(id -> node.run("CLIENT", "KILL", "ID", id));
            // The event loop notices the closed connection before it responds.
            world.get("/free");

            eventually(() -> {
                world.count("ann");
                remaining[0]--;
                assertThat(node.run("INFO", "errorstats")).contains("errorstat_WRONGPASS");
            });
            assertThat(world.count("ann").remaining()).isEqualTo(remaining[0] - 1);

            world.redis.mountPassword("second");
            world.awaitLoop("bob");
        }
    }

    @Test
    void inSentinelModeTheConnectionMovesToTheNewPrimary() throws IOException {
        try (LoopWorld world = start(new SentinelDeployment(directory, true))) {
            // On a busy machine, the sentinels would take a pause for a failure, and promote the former primary again.
            world.redis.detectFailures(false);
            RestartableRedis former = world.redis.primaries().get(0);

            world.redis.switchOver(former);
            world.redis.awaitHealthy();

            // The former primary is a replica now, so only the new one can allow a request.
            world.awaitLoop("ann");
            eventually(() -> assertThat(LoopWorld.loopConnections(former)).isEmpty());
        }
    }

    @Test
    void inClusterModeEachPrimaryHasItsOwnConnection() throws IOException {
        ClusterDeployment redis = new ClusterDeployment(directory, true);
        try (LoopWorld world = start(redis)) {
            redis.toleratePauses(true);
            List<String> users = redis.keys();
            users.forEach(world::awaitLoop);
            assertThat(redis.primaries()).allSatisfy(node -> assertThat(LoopWorld.loopConnections(node))
                    .isNotEmpty());

            workersDecideLimitsOfTwoSlots(world, users.get(0), users.get(1));
            aWorkerFollowsARedirection(world, redis, users.get(3));
            aHangingPrimaryDelaysOnlyItsOwnRequests(world, redis.primaries().get(0), users.get(0), users.get(1));
        }
    }

    private static void workersDecideLimitsOfTwoSlots(LoopWorld world, String user, String team) {
        int remaining = world.awaitLoop(user);
        world.forgetCalls();

        assertThat(world.get("/limited/team?user=" + user + "&team=" + team).remaining())
                .isEqualTo(remaining - 1);
        assertThat(world.callers("EVAL", "rl:")).containsOnly(WORKER);
    }

    private static void aWorkerFollowsARedirection(LoopWorld world, ClusterDeployment redis, String user) {
        int remaining = world.awaitLoop(user);
        redis.moveSlots(new Random(1));

        assertThat(world.count(user).remaining()).isEqualTo(remaining - 1);
        world.awaitLoop(user);
    }

    private static void aHangingPrimaryDelaysOnlyItsOwnRequests(
            LoopWorld world, RestartableRedis node, String itsUser, String otherUser) {
        world.awaitLoop(otherUser);
        int remaining = world.awaitLoop(itsUser);
        node.server().suspend();
        List<CompletableFuture<Response>> waiting = new ArrayList<>();
        for (int i = 0; i < 8; i++) {
            waiting.add(CompletableFuture.supplyAsync(() -> world.count(itsUser), task -> new Thread(task).start()));
            assertThat(world.count(otherUser).status()).isEqualTo(200);
            assertThat(world.get("/free").status()).isEqualTo(200);
        }
        assertThat(waiting).noneMatch(CompletableFuture::isDone);

        Response first = (Response) CompletableFuture.anyOf(waiting.toArray(CompletableFuture<?>[]::new))
                .join();
        node.server().resume();
        int allowed = 0;
        for (CompletableFuture<Response> request : waiting) {
            if (request.join().status() == 200) {
                allowed++;
            } else {
                assertDeniedWithoutRedis(request.join());
            }
        }

        assertDeniedWithoutRedis(first);
        eventually(() -> assertThat(world.count(itsUser).status()).isEqualTo(200));
        // Each allowed request has counted once. A request that timed out may have counted after the node resumed.
        assertThat(world.count(itsUser).remaining()).isBetween(remaining - waiting.size() - 2, remaining - allowed - 2);
        world.awaitLoop(itsUser);
        assertThat(world.callers("EVAL", "rl:quota:")).containsExactly(LOOP);
    }

    private static void assertDeniedWithoutRedis(Response response) {
        assertThat(response.status()).isEqualTo(429);
        assertThat(response.body()).contains("urn:redtier:problem:limit-unknown");
    }

    @Test
    void aCertificateMustNameTheEndpoint() throws IOException {
        assertThat(handshake("127.0.0.1")).isTrue();
        assertThatThrownBy(() -> handshake("shop.shop.svc")).hasCauseInstanceOf(SSLHandshakeException.class);
    }

    /** Returns whether a client that knows Redis by this host accepts the certificate of a node at 127.0.0.1. */
    private static boolean handshake(String host) throws IOException {
        NodeCertificate node = NodeCertificate.get();
        SSLEngine serverEngine = PemContext.of(node.certificate(), node.certificate() + node.key())
                .createSSLEngine();
        serverEngine.setUseClientMode(false);
        SslHandler tls = new SslHandler(new NodeSocketFactory(node::certificate, host).createEngine("127.0.0.1", 6379));
        EmbeddedChannel server = new EmbeddedChannel(new SslHandler(serverEngine));
        EmbeddedChannel client = new EmbeddedChannel(tls);
        while (!client.outboundMessages().isEmpty()) {
            server.writeInbound(client.<Object>readOutbound());
            while (!server.outboundMessages().isEmpty()) {
                client.writeInbound(server.<Object>readOutbound());
            }
        }
        return tls.handshakeFuture().isSuccess();
    }

    /** Starts Redis and the sidecar, and waits until a decision and a cached response have come through the event loop. */
    private static LoopWorld start(Deployment redis) throws IOException {
        LoopWorld world = null;
        try {
            redis.start();
            world = new LoopWorld(redis, redis.entry(), TIMEOUT);
            world.app.answer("/limited/pages/a");
            world.awaitHitOnLoop("/limited/pages/a?user=reader");
            return world;
        } catch (IOException | RuntimeException e) {
            if (world != null) {
                world.close();
            }
            redis.close();
            throw e;
        }
    }
}
