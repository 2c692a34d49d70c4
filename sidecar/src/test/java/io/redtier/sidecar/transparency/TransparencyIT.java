package io.redtier.sidecar.transparency;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/**
 * Sends the same exchanges directly to an app and through a sidecar without policies. The app must receive the same requests,
 * and the client the same responses, except for the {@link AllowedDifferences}.
 *
 * <p>Odd seeds have an HTTP/1 app, and even seeds an H2c app. A seed fixes the exchanges, but not the timing. {@code
 * -Dtransparency.seeds=200} sets the number of seeds, and {@code -Dtransparency.seed=7} the first one. {@code
 * -Dtransparency.timeout=5} shortens the waits of a failing run to 5 s.
 */
class TransparencyIT {
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<Pod> pods = List.of(new Pod(true), new Pod(false));

    @TempDir
    Path directory;

    @AfterEach
    void stop() throws Exception {
        for (Pod pod : pods) {
            pod.stop();
        }
        threads.shutdownNow();
    }

    @TestFactory
    List<DynamicTest> anAppBehavesTheSameWithAndWithoutTheSidecar() {
        long first = Long.getLong("transparency.seed", 1);
        return LongStream.range(first, first + Long.getLong("transparency.seeds", 6))
                .mapToObj(this::start)
                .toList();
    }

    private DynamicTest start(long seed) {
        Pod pod = pods.get(Math.floorMod(seed, 2));
        String name = "seed " + seed + ", " + (pod.h2c ? "H2c" : "Http1");
        Future<List<String>> differences = pod.seeds.submit(() -> pod.play(seed));
        return DynamicTest.dynamicTest(
                name,
                () -> assertThat(differences.get(10, TimeUnit.MINUTES)).as(name).isEmpty());
    }

    /** An app and its sidecar, which play one seed at a time. */
    private final class Pod {
        final ExecutorService seeds = Executors.newSingleThreadExecutor();
        final boolean h2c;
        private ScriptedApp app;
        private ProxyProcess sidecar;

        Pod(boolean h2c) {
            this.h2c = h2c;
        }

        List<String> play(long seed) throws Exception {
            if (app == null) {
                app = new ScriptedApp(threads);
            }
            if (sidecar == null || !sidecar.process.isAlive()) {
                if (sidecar != null) {
                    sidecar.close();
                }
                sidecar = new ProxyProcess(Files.createTempDirectory(directory, "pod"), app.port(), h2c);
            }
            // The expensive scenarios run in few seeds, including the default ones.
            long round = Math.floorDiv(seed - 1, 2);
            return new Comparison(seed, h2c, app, sidecar, threads).play(round % 5 == 1, round % 20 == 2);
        }

        void stop() throws IOException, InterruptedException {
            seeds.shutdownNow();
            seeds.awaitTermination(1, TimeUnit.MINUTES);
            if (sidecar != null) {
                sidecar.close();
            }
            if (app != null) {
                app.close();
            }
        }
    }
}
