package io.redtier.sidecar;

import static io.redtier.sidecar.CachingWorld.cache;
import static io.redtier.sidecar.CachingWorld.status;
import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.dataformat.cbor.databind.CBORMapper;
import io.redtier.runtime.Redtier;
import io.redtier.runtime.document.HttpCaching;
import io.redtier.runtime.document.HttpCaching.CacheMode;
import io.redtier.runtime.proxy.CacheSteps;
import io.redtier.runtime.testing.SigningKey;
import io.redtier.runtime.testing.TokenPolicies;
import io.redtier.sidecar.cache.CachedResponse;
import io.redtier.sidecar.cache.ResponseCacheControl;
import io.redtier.sidecar.cache.ResponseCacheEntry;
import io.redtier.sidecar.cache.ResponseCacheEntry.PathVersion;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import redis.clients.jedis.Jedis;

/** Responses do not cross users whom a token, a secret key or a proxy's header identifies. Each test has its own path. */
@Timeout(300)
class DeclaredCredentialsIT {
    private static final Duration HOUR = Duration.ofHours(1);

    private static CachingWorld world;
    private static Redtier library;

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
        String elsewhere = "'when': {'paths': ['/elsewhere']}, ";
        String issuer = TokenPolicies.issuer("login", TokenPolicies.jwks(SigningKey.generate("ec", "ES256")));
        Map<String, String> limits = Map.of(
                "token",
                        elsewhere
                                + "'key': [{'from': 'Claim', 'name': 'sub'}], 'jwt': {'header': 'X-Ticket', 'issuers': ["
                                + issuer + "]}",
                "key", elsewhere + "'key': [{'from': 'Header', 'name': 'Shop-Key', 'secret': true}]",
                "team",
                        elsewhere
                                + "'key': [{'from': 'Header', 'name': 'Team'}, {'from': 'Header', 'name': 'User-Agent'}]",
                "address",
                        elsewhere
                                + "'key': [{'from': 'Header', 'name': 'X-Real-IP', 'secret': true}, {'from': 'ClientIp', 'secret': true}]");
        world = new CachingWorld(
                directory,
                Map.of(
                        "pages", cache("/c/**"),
                        "all",
                                cache("/all/**")
                                        .withHttp(new HttpCaching(
                                                List.of("GET"),
                                                List.of("/all/**"),
                                                List.of(),
                                                CacheMode.All,
                                                List.of(),
                                                List.of(),
                                                List.of(),
                                                false)),
                        "listed", cache("/listed/**")),
                TokenPolicies.document("redis:1", limits).limits());
        library = Redtier.builder()
                .document(world.document())
                .objectMapper(new CBORMapper())
                .commandTimeout(Duration.ofSeconds(10))
                .build();
    }

    @AfterAll
    static void stop() {
        library.close();
        world.close();
    }

    private static void greets(String path, String header, String... responseHeader) {
        world.origin.answer(path, request -> {
            if (responseHeader.length > 0) {
                request.response().putHeader(responseHeader[0], responseHeader[1]);
            }
            request.response().end("for " + request.getHeader(header));
        });
    }

    @ParameterizedTest
    @CsvSource({"/c/token, x-ticket", "/c/key, SHOP-KEY", "/all/token, X-Ticket", "/all/key, Shop-Key"})
    void aDeclaredHeaderKeepsResponsesPrivateDespiteMaxAge(String path, String header) throws Exception {
        greets(path, header, "Cache-Control", "max-age=600");
        assertThat(status(world.get(path, header, "ann"))).endsWithIgnoringCase("detail=" + header);
        assertThat(world.get(path, header, "bob").body()).isEqualTo("for bob");
        assertThat(world.hit(path).body()).isEqualTo("for null");
        assertThat(world.get(path, header, "ann").body()).isEqualTo("for ann");
    }

    @Test
    void publicResponsesAreSharedAndVaryingResponsesAreCachedPerKey() {
        greets("/c/public", "Shop-Key", "Cache-Control", "public");
        world.hit("/c/public", "Shop-Key", "ann");
        assertThat(world.hit("/c/public", "Shop-Key", "bob").body()).isEqualTo("for ann");

        greets("/c/varied", "Shop-Key", "Vary", "Shop-Key");
        assertThat(world.hit("/c/varied", "Shop-Key", "ann").body()).isEqualTo("for ann");
        assertThat(world.hit("/c/varied", "Shop-Key", "bob").body()).isEqualTo("for bob");
        assertThat(world.hit("/c/varied").body()).isEqualTo("for null");
    }

    @ParameterizedTest
    @CsvSource({"X-User-Id", "X-Tenant", "X-TenantId", "Team"})
    void userAndTenantHeadersAndThoseThatALimitCountsByAreIdentities(String header) throws Exception {
        greets("/c/" + header, header);
        assertThat(status(world.get("/c/" + header, header, "ann"))).endsWithIgnoringCase("detail=" + header);
        assertThat(world.hit("/c/" + header, "User-Agent", "browser").body()).isEqualTo("for null");
        assertThat(world.get("/c/" + header, header, "bob").body()).isEqualTo("for bob");
    }

    @Test
    void anUnknownHeaderIsReportedAndPreventsCachingUnlessItIsDeclaredNeutral() throws Exception {
        greets("/neutral/page", "X-Edge");
        world.change("neutral", cache("/neutral/**"));
        for (int i = 0; i < 10; i++) {
            assertThat(status(world.get("/neutral/page", "X-Edge", "fra", "X-Hops", "2")))
                    .endsWith("detail=x-edge");
        }
        try (Jedis redis = new Jedis(world.redis.host(), 6379)) {
            eventually().untilAsserted(() -> assertThat(redis.hvals("redtier:reports:{shop/deployment/hello}")
                            .toString())
                    .contains("\"x-edge\":10", "\"x-hops\":10"));
        }

        world.change("neutral", CachingWorld.withHttpFields(cache("/neutral/**"), "'neutralHeaders': ['X-Edge']"));
        world.hit("/neutral/page", "X-Edge", "fra");
        assertThat(world.hit("/neutral/page", "X-Edge", "ams").body()).isEqualTo("for fra");

        world.change("neutral", cache("/neutral/**"));
        assertThat(world.get("/neutral/page").body()).isEqualTo("for null");
    }

    @Test
    void aClientAddressIsNotAnIdentity() {
        greets("/c/address", "X-Real-IP");
        world.hit("/c/address", "X-Real-IP", "192.0.2.1");
        assertThat(world.hit("/c/address", "X-Real-IP", "192.0.2.2").body()).isEqualTo("for 192.0.2.1");
    }

    @Test
    void listingAHeaderDiscardsWhatWasStoredWithoutIt() throws Exception {
        greets("/listed/me", "X-Request-Id");
        world.hit("/listed/me", "X-Request-Id", "ann");

        world.change(
                "listed",
                cache("/listed/**")
                        .withHttp(new HttpCaching(
                                List.of("GET"),
                                List.of("/listed/**"),
                                List.of(),
                                null,
                                List.of("X-Request-Id"),
                                List.of(),
                                List.of(),
                                false)));

        eventually().until(() -> world.get("/listed/me").body(), "for null"::equals);
        assertThat(world.hit("/listed/me").body()).isEqualTo("for null");
        assertThat(world.get("/listed/me", "X-Request-Id", "bob").body()).isEqualTo("for bob");
    }

    /** Uses the keys that version 0.3.0 wrote. */
    @Test
    void responsesUnderKeysWithoutARuleAreNotServedButPathVersionsAreShared() throws Exception {
        CacheSteps<ResponseCacheEntry> older = library.internals().cacheSteps("pages", ResponseCacheEntry.class);
        CachedResponse ofAnn = new CachedResponse(
                200,
                List.of(),
                "for ann".getBytes(StandardCharsets.UTF_8),
                System.currentTimeMillis(),
                new ResponseCacheControl(HOUR.toMillis(), 0, 0, false, false),
                List.of(),
                "");
        eventually().until(() -> older.put(world.uri("").getAuthority() + "/c/old", ofAnn, HOUR));
        world.origin.answer("/c/old", "X-Any", "a");
        String before = world.hit("/c/old").body();
        assertThat(before).startsWith("answer");

        assertThat(older.put("#/c/old", new PathVersion("older"), HOUR)).isTrue();
        // The promise is one second.
        await().atMost(Duration.ofSeconds(30))
                .until(() -> !world.get("/c/old").body().equals(before));

        world.send("POST", "/c/old");
        assertThat(older.findLatest("#/c/old").value())
                .isInstanceOf(PathVersion.class)
                .isNotEqualTo(new PathVersion("older"));
    }
}
