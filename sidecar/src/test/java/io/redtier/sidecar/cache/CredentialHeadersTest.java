package io.redtier.sidecar.cache;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.redtier.httprules.cache.CredentialHeaders;
import io.redtier.httprules.cache.Credentials;
import io.redtier.runtime.document.HttpCaching;
import io.redtier.runtime.document.LimitEntry;
import io.redtier.runtime.testing.Documents;
import io.redtier.runtime.testing.TokenPolicies;
import io.vertx.core.MultiMap;
import java.io.IOException;
import java.io.InputStream;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class CredentialHeadersTest {
    private static final CredentialHeaders DEFAULTS = new CredentialHeaders(http("'methods': ['GET']"), List.of());

    /** @param fields members of {@code http}, with single quotes */
    static HttpCaching http(String fields) {
        String http = ("{'paths': ['/**'], " + fields + "}").replace('\'', '"');
        return Documents.cacheDocument("127.0.0.1:1", "\"ttl\": \"1h\", \"http\": " + http)
                .caches()
                .get("products")
                .http();
    }

    /** Returns a limit that declares a header as secret. */
    static Collection<LimitEntry> secret(String header) {
        return TokenPolicies.document(
                        "redis:1",
                        Map.of("key", "'key': [{'from': 'Header', 'name': '" + header + "', 'secret': true}]"))
                .limits()
                .values();
    }

    private static MultiMap headers(String names) {
        MultiMap headers = MultiMap.caseInsensitiveMultiMap();
        Stream.of(names.split(" ")).forEach(name -> headers.add(name, "a"));
        return headers;
    }

    static List<String> anonymousRequests() throws IOException {
        try (InputStream file = CredentialHeadersTest.class.getResourceAsStream("anonymous-requests.txt")) {
            return new String(file.readAllBytes(), UTF_8)
                    .lines()
                    .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                    .toList();
        }
    }

    @ParameterizedTest
    @MethodSource("anonymousRequests")
    void ordinaryTrafficIsAnonymous(String line) {
        String names = line.substring(line.indexOf(": ") + 2);
        assertThat(DEFAULTS.find(headers(names))).isEqualTo(Credentials.NONE);
        assertThat(DEFAULTS.find(headers(names.toUpperCase(Locale.ROOT)))).isEqualTo(Credentials.NONE);
    }

    @Test
    void noLoginHeaderIsNeutral() {
        assertThat(LoginHeaders.ALL).allSatisfy(name -> assertThat(
                        DEFAULTS.find(headers("accept " + name)).isNone())
                .as(name)
                .isFalse());
    }

    @Test
    void headersAreSortedByWhatIsKnownOfThem() {
        CredentialHeaders headers = new CredentialHeaders(
                http("'identityHeaders': ['X-Request-Id'], 'neutralHeaders': ['X-Edge', 'X-Key'], 'vary': ['X-Shop']"),
                secret("X-Key"));
        assertThat(headers.find(headers("X-B Authorization X-Key Cookie X-Request-ID X-Shop X-A Accept X-EDGE")))
                .isEqualTo(new Credentials(
                        true, List.of("x-key"), List.of("cookie", "x-request-id"), List.of("x-a", "x-b")));
    }

    @Test
    void cookiesAndAuthorizationCannotBeNeutral() {
        assertThatThrownBy(() -> http("'neutralHeaders': ['cookie']"))
                .hasMessageContaining("http.neutralHeaders: Cookie and Authorization cannot be neutral");
    }

    @Test
    void responsesOfOtherRulesHaveOtherKeys() {
        assertThat(Stream.of(
                                "'cacheMode': 'All'",
                                "'cacheMode': 'OriginHeaders'",
                                "'identityHeaders': ['Via']",
                                "'neutralHeaders': ['X-Edge']")
                        .map(fields -> new CredentialHeaders(http(fields), List.of()).fingerprint()))
                .doesNotHaveDuplicates()
                .doesNotContain(DEFAULTS.fingerprint());
        assertThat(new CredentialHeaders(http("'cacheMode': 'Anonymous'"), secret("X-Real-IP")).fingerprint())
                .isEqualTo(DEFAULTS.fingerprint());
    }
}
