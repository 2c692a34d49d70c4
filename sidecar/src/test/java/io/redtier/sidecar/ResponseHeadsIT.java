package io.redtier.sidecar;

import static io.redtier.sidecar.CachingWorld.cache;
import static io.redtier.sidecar.CachingWorld.status;
import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.runtime.document.CacheEntry;
import io.redtier.runtime.document.CacheEntry.Storage;
import io.redtier.runtime.document.CacheEntry.Tags;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import redis.clients.jedis.Jedis;

/** A 304 and the answer to a HEAD leave a large body in Redis. */
@Timeout(180)
class ResponseHeadsIT {
    private static final String ETAG = "\"a\"";
    private static final String BODY = "x".repeat(800_000);

    private static CachingWorld world;

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
        world = new CachingWorld(
                directory,
                Map.of(
                        "plain", large("/plain/**", null),
                        "tagged", large("/tagged/**", null).withTags(new Tags(true, false)),
                        "packed", large("/packed/**", 1024L)));
    }

    private static CacheEntry large(String paths, Long compressAbove) {
        CacheEntry cache = cache(paths);
        return cache.toBuilder()
                .storage(new Storage(Storage.Format.Json, 2 << 20, compressAbove))
                .build()
                .withHttp(cache.http());
    }

    @AfterAll
    static void stop() {
        world.close();
    }

    @ParameterizedTest
    @CsvSource({"plain, 60000", "plain, 800000", "plain, 1500000", "tagged, 800000"})
    void readsLittleOfALargeResponse(String cache, int length) throws Exception {
        String path = "/" + cache + "/" + length;
        store(path, "x".repeat(length), "Vary", "Accept-Language");
        long before = bytesFromRedis();

        HttpResponse<String> notModified = world.get(path, "If-None-Match", ETAG);
        HttpResponse<String> head = world.send("HEAD", path);

        assertThat(bytesFromRedis() - before).isLessThan(2L * Math.min(length, 80_000));
        assertThat(notModified.statusCode()).isEqualTo(304);
        assertThat(notModified.headers().firstValue("ETag")).hasValue(ETAG);
        assertThat(head.statusCode()).isEqualTo(200);
        assertThat(head.headers().firstValueAsLong("Content-Length")).hasValue(length);
        assertThat(status(head)).startsWith("redtier; hit");
    }

    @Test
    void aConditionThatFailsGetsTheBody() throws Exception {
        store("/plain/changed", BODY, "Vary", "Accept-Language");

        HttpResponse<String> response = world.get("/plain/changed", "If-None-Match", "\"b\"");

        assertThat(status(response)).startsWith("redtier; hit");
        assertThat(response.body()).isEqualTo(BODY);
    }

    @ParameterizedTest
    @CsvSource({"/plain/long-header, 20000", "/packed/page, 1"})
    void readsTheWholeResponseIfItsEndsDoNotSuffice(String path, int headerLength) throws Exception {
        store(path, BODY, "X-Long", "h".repeat(headerLength));

        HttpResponse<String> head = world.send("HEAD", path);

        assertThat(status(head)).startsWith("redtier; hit");
        assertThat(head.headers().firstValueAsLong("Content-Length")).hasValue(BODY.length());
        assertThat(head.headers().firstValue("X-Long")).hasValue("h".repeat(headerLength));
    }

    @ParameterizedTest
    @CsvSource({"write", "tag", "purge"})
    void anInvalidatedResponseIsNotConfirmed(String way) throws Exception {
        String path = "/tagged/" + way;
        store(path + "?page=2", BODY, "Cache-Tag", way);
        world.origin.answer(path, request -> request.response().end("new"));

        switch (way) {
            case "write" -> world.send("DELETE", path);
            case "tag" -> world.invalidateTag(way);
            default -> world.invalidateAll("tagged");
        }

        eventually()
                .until(() -> world.get(path + "?page=2", "If-None-Match", ETAG).body(), "new"::equals);
    }

    private static void store(String target, String body, String header, String value) {
        world.origin.answer(target.replaceFirst("\\?.*", ""), request -> request.response()
                .putHeader("ETag", ETAG)
                .putHeader(header, value)
                .end(body));
        assertThat(world.hit(target).body()).isEqualTo(body);
    }

    private static long bytesFromRedis() {
        try (Jedis redis = world.redis.connect()) {
            return Long.parseLong(redis.info("stats").replaceFirst("(?s).*total_net_output_bytes:(\\d+).*", "$1"));
        }
    }
}
