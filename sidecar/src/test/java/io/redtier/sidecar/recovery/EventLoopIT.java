package io.redtier.sidecar.recovery;

import static io.redtier.sidecar.recovery.LoopWorld.LOOP;
import static io.redtier.sidecar.recovery.LoopWorld.QUOTA;
import static io.redtier.sidecar.recovery.LoopWorld.WORKER;
import static io.redtier.sidecar.recovery.LoopWorld.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.runtime.document.ClusterEntry;
import io.redtier.runtime.testing.ReplyLoss;
import io.redtier.sidecar.recovery.LoopWorld.Response;
import io.redtier.testredis.RestartableRedis;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An event loop calls Redis itself. It leaves unusual requests to the workers, and no request is counted twice. */
class EventLoopIT {
    private static LoopWorld world;
    private static RestartableRedis node;
    private static ReplyLoss proxy;

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
        Deployment redis = new Deployment(directory, false);
        redis.start();
        node = redis.dataNodes.get(0);
        proxy = new ReplyLoss(node.server(), "rl:quota:{unlucky}");
        ClusterEntry entry = new ClusterEntry(ClusterEntry.Mode.Standalone, List.of(proxy.address()), null, false, "");
        world = new LoopWorld(redis, entry, Duration.ofSeconds(10));
    }

    @AfterAll
    static void stop() throws IOException {
        world.close();
        proxy.close();
    }

    @Test
    void concurrentRequestsEachGetTheirOwnShareOfTheQuota() {
        world.awaitLoop("before-crowd");
        world.forgetCalls();
        ExecutorService clients = Executors.newFixedThreadPool(16);
        List<Response> responses = IntStream.range(0, QUOTA + 20)
                .mapToObj(i -> CompletableFuture.supplyAsync(() -> world.count("crowd"), clients))
                .toList()
                .stream()
                .map(CompletableFuture::join)
                .toList();
        clients.shutdown();

        assertThat(responses.stream().filter(one -> one.status() == 200).map(Response::remaining))
                .containsExactlyInAnyOrderElementsOf(
                        IntStream.range(0, QUOTA).boxed().toList());
        assertThat(world.callers("EVAL", "rl:quota:")).containsOnly(LOOP);
    }

    @Test
    void servesCachedResponsesWithAndWithoutTags() {
        for (String path : List.of("/limited/pages/a", "/limited/tagged/a")) {
            world.app.answer(path);

            assertThat(world.awaitHitOnLoop(path + "?user=reader").body()).isEqualTo("answer 1");
        }
    }

    @Test
    void aClientReadsItsOwnChangeAndThenGetsAHit() {
        for (String path : List.of("/limited/pages/changing", "/limited/near/changing")) {
            String target = path + "?user=editor";
            for (String version : List.of("first", "second", "third")) {
                world.awaitLoop("before-editor");
                world.app.answer(path, request -> request.response().end(version));
                world.send("DELETE", target);

                assertThat(world.get(target).body()).isEqualTo(version);
                eventually(() -> assertThat(world.get(target).hit()).isTrue());
                assertThat(world.get(target).body()).isEqualTo(version);
            }
            assertThat(world.app.asked(path))
                    .as("one change and one load of each")
                    .isEqualTo(6);
        }
    }

    @Test
    void aWorkerLoadsAMissingScript() {
        int remaining = world.awaitLoop("flushed");
        node.run("SCRIPT", "FLUSH");
        world.forgetCalls();

        assertThat(world.count("flushed").remaining()).isEqualTo(remaining - 1);
        assertThat(world.callers("EVAL,", "rl:quota:")).containsExactly(WORKER);
        assertThat(world.awaitLoop("flushed")).isEqualTo(remaining - 2);
    }

    @Test
    void aCallWhoseReplyIsLostIsNotRepeated() {
        int remaining = world.awaitLoop("unlucky");
        world.forgetCalls();

        proxy.loseEvery(1);
        Response denied = world.count("unlucky");
        proxy.loseEvery(Integer.MAX_VALUE);

        assertThat(denied.status()).isNotEqualTo(200);
        assertThat(world.callers("EVAL", "rl:quota:")).containsExactly(LOOP);
        world.awaitLoop("after-unlucky");
        assertThat(world.count("unlucky").remaining()).isEqualTo(remaining - 2);
    }

    @Test
    void aScriptThatFailsIsNotRepeatedAndKeepsTheConnection() {
        world.awaitLoop("before-full");
        List<String> connections = LoopWorld.loopConnections(node);
        world.forgetCalls();

        node.run("CONFIG", "SET", "maxmemory", "1");
        Response denied = world.count("full");
        node.run("CONFIG", "SET", "maxmemory", "0");

        assertThat(denied.status()).isNotEqualTo(200);
        assertThat(world.callers("EVAL", "rl:quota:")).containsExactly(LOOP);
        assertThat(world.awaitLoop("full")).isEqualTo(QUOTA - 1);
        assertThat(LoopWorld.loopConnections(node)).isEqualTo(connections);
    }

    @Test
    void aWorkerReadsLargeAndCompressedResponsesWithoutCountingAgain() {
        for (String path : List.of("/limited/pages/large", "/limited/packed/large")) {
            String body = "x".repeat(100_000);
            String target = path + "?user=large";
            world.app.answer(path, request -> request.response().end(body));
            eventually(() -> assertThat(world.get(target).hit()).isTrue());

            for (int i = 0; i < 3; i++) {
                int remaining = world.awaitLoop("large");
                assertThat(world.get(target)).isEqualTo(new Response(200, remaining - 1, true, body));
            }
        }
    }

    @Test
    void readsAVeryLargeResponseWithOneCommand() {
        String body = "x".repeat(900_000);
        world.app.answer("/limited/pages/huge", request -> request.response().end(body));

        assertThat(world.awaitHitOnLoop("/limited/pages/huge?user=huge").body()).isEqualTo(body);
        assertThat(world.callers("GET", "huge").size())
                .as("the response, and perhaps its path's version")
                .isBetween(1, 2);
    }

    @Test
    void aWorkerReplacesAnUnreadableResponse() {
        String target = "/limited/pages/broken?user=broken";
        world.app.answer("/limited/pages/broken");
        world.awaitHitOnLoop(target);

        ((List<?>) node.reply("KEYS", "catalog:pages:*broken*}")).forEach(key -> node.run("SET", (String) key, "{"));

        assertThat(world.get(target).status()).isEqualTo(200);
        assertThat(world.awaitHitOnLoop(target).body()).isEqualTo("answer 2");
    }
}
