package io.redtier.sidecar;

import static io.redtier.sidecar.CachingWorld.cache;
import static io.redtier.sidecar.CachingWorld.status;
import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.runtime.Redtier;
import io.redtier.runtime.document.CacheEntry.Tags;
import io.redtier.sidecar.config.SidecarConfig;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Responses with many tags are served, and no invalidation is lost with headers that cannot be read. */
@Timeout(300)
class LargeResponseHeadersIT {
    private static final String INVALIDATE = "Cache-Tag-Invalidate";
    private static final String TOO_LARGE = "x".repeat(2 << 20);

    private static CachingWorld world;
    private static Origin origin;

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
        world = new CachingWorld(
                directory,
                Map.of("pages", cache("/c/**").withTags(new Tags(true, false)), "plain", cache("/plain/**")));
        origin = world.origin;
    }

    @AfterAll
    static void stop() {
        world.close();
    }

    private static String tags(String prefix, int count) {
        return IntStream.range(0, count).mapToObj(i -> prefix + i).collect(Collectors.joining(" "));
    }

    /** Returns the body of a response that is cached with a tag. */
    private static String cached(String path, String tag) {
        origin.answer(path, "Cache-Tag", tag);
        return world.hit(path).body();
    }

    @Test
    void servesTheLongestTagsInBothHeaders() throws Exception {
        String prefix = new String("語".repeat(253).getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
        origin.answer("/c/longest", "Cache-Tag", tags(prefix, 1000), "Surrogate-Key", tags(prefix, 1000));

        assertThat(world.get("/c/longest").body()).isEqualTo("answer 1");
    }

    @Test
    void servesButDoesNotCacheAResponseWithTooManyTags() throws Exception {
        origin.answer("/c/category", "Surrogate-Key", tags("catalog_product_10000", 3000));

        HttpResponse<String> response = world.get("/c/category");

        assertThat(response.body()).isEqualTo("answer 1");
        assertThat(status(response)).endsWith("detail=tags");
    }

    @ParameterizedTest
    @ValueSource(ints = {10_000, 60_000})
    void invalidatesManyTags(int count) throws Exception {
        String path = "/c/many/" + count;
        String before = cached(path, "product:" + (count - 1));
        origin.answer("/change", INVALIDATE, tags("product:", count));

        assertThat(world.send("PUT", "/change").statusCode()).isEqualTo(200);

        assertThat(world.get(path).body()).isNotEqualTo(before);
    }

    @Test
    void aWriteWithTooLargeHeadersPurgesAllResponseCaches() throws Exception {
        String tagged = cached("/c/written", "written");
        String plain = cached("/plain/written", "written");
        origin.answer("/write", "X-Large", TOO_LARGE, INVALIDATE, "written", "Location", "/plain/written");

        assertThat(world.send("PUT", "/write").statusCode()).isEqualTo(502);

        assertThat(world.get("/c/written").body()).isNotEqualTo(tagged);
        assertThat(world.get("/plain/written").body()).isNotEqualTo(plain);
    }

    @Test
    void aReadWithTooLargeHeadersIsNotRetriedAndPurgesOnlyCachesWithTags() throws Exception {
        String tagged = cached("/c/read", "read");
        String plain = cached("/plain/read", "read");
        origin.answer("/read", "X-Large", TOO_LARGE, INVALIDATE, "read");

        assertThat(world.get("/read").statusCode()).isEqualTo(502);

        assertThat(origin.asked("/read")).isEqualTo(1);
        assertThat(world.get("/c/read").body()).isNotEqualTo(tagged);
        assertThat(world.get("/plain/read").body()).isEqualTo(plain);
    }

    @Test
    void tooLargeHeadersAreNoReasonToServeAStaleResponse() throws Exception {
        origin.answer("/plain/error", "Cache-Control", "max-age=60, stale-if-error=600");
        world.hit("/plain/error");
        origin.answer("/plain/error", "X-Large", TOO_LARGE);

        assertThat(world.get("/plain/error", "Cache-Control", "min-fresh=100").statusCode())
                .isEqualTo(502);
    }

    @Test
    void aBackgroundRevalidationWithTooLargeHeadersDropsTheStaleResponse() {
        origin.answer("/plain/stale", "Cache-Control", "max-age=1, stale-while-revalidate=600");
        world.hit("/plain/stale");
        origin.answer("/plain/stale", "X-Large", TOO_LARGE);

        eventually().until(() -> world.get("/plain/stale").statusCode(), code -> code == 502);
    }

    @Test
    void readsManyTagsFromAnHttp2App() throws Exception {
        origin.answer("/http2", "Surrogate-Key", tags("catalog_product_10000", 3000));
        SidecarConfig config = new SidecarConfig(
                "127.0.0.1",
                0,
                "127.0.0.1",
                origin.port(),
                SidecarConfig.AppProtocol.H2c,
                SidecarConfig.SourceAddress.Pod,
                0,
                List.of(),
                Duration.ofMillis(1),
                "",
                null);
        try (Sidecar sidecar = new Sidecar(config, Redtier.builder().document(world.document()))) {
            sidecar.start();

            assertThat(RawClient.ask(sidecar.port(), "GET", "/http2"))
                    .startsWith("HTTP/1.1 200")
                    .contains("answer 1");
        }
    }
}
