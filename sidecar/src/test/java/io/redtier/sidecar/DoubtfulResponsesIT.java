package io.redtier.sidecar;

import static io.redtier.sidecar.CachingWorld.cache;
import static io.redtier.testredis.Waits.eventually;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The cache does not serve a response that the app has replaced, or may not want it to serve. Each test has its own path. */
@Timeout(240)
class DoubtfulResponsesIT {
    private static CachingWorld world;

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
        world = new CachingWorld(directory, Map.of("pages", cache("/c/**")));
    }

    @AfterAll
    static void stop() {
        world.close();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aBackgroundResponseThatIsTooLargeRemovesTheStoredOne(boolean chunked) {
        String path = "/c/grown-" + chunked;
        world.origin.answer(path, "Cache-Control", "max-age=1, stale-while-revalidate=600");
        world.hit(path);
        world.origin.answer(
                path, request -> request.response().setChunked(chunked).end("x".repeat(100_000)));
        eventually().until(() -> world.get(path).body().length() == 100_000);
    }
}
