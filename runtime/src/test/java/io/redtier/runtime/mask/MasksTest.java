package io.redtier.runtime.mask;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.runtime.CacheLoadException;
import io.redtier.runtime.CacheWriteException;
import io.redtier.runtime.LockNotAcquiredException;
import io.redtier.runtime.LockNotReplicatedException;
import io.redtier.runtime.document.LimitEntry.KeyPart;
import java.io.IOException;
import java.net.URLEncoder;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class MasksTest {

    private static final String TOKEN = "c1f0a9d37be24c58a6e19f04d2b7735e";
    private static final String ID = "3f2b8c1e-7d4a-4e9b-a6c5-0f1e2d3c4b5a";
    private static final String JWT =
            "eyJhbGciOiJIUzI1NiJ9.eyJzdWIiOiJhbm4ifQ.dBjftJeZ4CVP-mB92K27uhbUJU1p1r_wW1gFWFOEjXk";

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ann@example.com",
                "203.0.113.7",
                "2001:db8:85a3:8d3::/64",
                "108234567890123456789",
                "session:42",
                "ORDER-2026-000123456",
                "customer123456789012",
                "R1a2b3c4d:shop.example.com/products/apple-iphone-15-pro-max-256gb-blue-titanium/reviews",
                "/dp/B08N5WRWNW/samsung-ue55au7100-4k-tv",
                "/search?q=red+shoes&page=2&sort=price_asc&lang=de-DE&author=Austen&country_code=US",
                "/wiki/%E5%95%86%E5%93%81%E5%95%86%E5%93%81%E5%95%86%E5%93%81",
                "shop:productRecommendationsByCustomerSegmentV2:{größe 7}",
                "shop:lock:refresh-token:{42}",
                "report:2026-03-01T12:00:00Z",
                "java.sql.SQLIntegrityConstraintViolationException: invalid token: expired for the basic plan"
            })
    void ordinaryTextStays(String text) {
        assertThat(Masks.text(text)).isEqualTo(text);
        assertThat(Masks.subject(key("Header:X-Tenant"), text)).isEqualTo(text);
    }

    /** A '#' stands for a hexadecimal digit. */
    @ParameterizedTest
    @CsvSource(
            delimiterString = "=>",
            value = {
                "/files/report?token=" + TOKEN + "&page=2 => /files/report?token=***####&page=2",
                "/a?api_key=abc&t=x7Kp2&code=123456 => /a?api_key=***##&t=***##&code=***##",
                "/login?user=ann&password=swordfish => /login?user=ann&password=***",
                "/go?to=%2Fa%3Ftoken%3Dabc => /go?to=***####",
                "/cart;jsessionid=abc => /cart;jsessionid=***##",
                "/reset/" + TOKEN + "/confirm => /reset/c1f0a9d3***####/confirm",
                "web:sessions:{" + ID + "} => web:sessions:{3f2b8c1e***####}",
                "web:users:{" + JWT + "} => web:users:{eyJhbGci***####}",
                "sk_live_4eC39HqLyjWDarjtT1zdp7dc => sk_live_4eC39H***####",
                "Bearer hunter2 => Bearer ***##",
                "bearer%20hunter2 => bearer%20***##",
                "Authorization: Basic YW5uOnB3 => Authorization: Basic ***####",
                "SESSION=abc; theme=dark => SESSION=***##; theme=dark",
                "401 {\"access_token\":\"abc\"} => 401 {\"access_token\":\"***##\"}",
                "cannot reach postgres://ann:pw@db/shop => cannot reach postgres://***@db/shop"
            })
    void credentialsInTextAreMasked(String text, String expected) {
        String masked = Masks.text(text);

        assertThat(masked).matches(pattern(expected));
        assertThat(Masks.text(masked)).isEqualTo(masked);
    }

    @ParameterizedTest
    @CsvSource(
            delimiterString = "=>",
            value = {
                "Header:Authorization => Bearer " + TOKEN + " => Bearer ***####",
                "Header:Authorization => my secret => ***##",
                "Header:Cookie => a=b; c=d => ***##",
                "Header:X-Session-Id => " + ID + " => ***####",
                "Header:Ocp-Apim-Subscription-Key => abc => ***##",
                "Query:apiKey => abc => ***##",
                "Query:password => swordfish => ***",
                "Header:X-Unknown => " + TOKEN + " => c1f0a9d3***####",
                "Principal => " + TOKEN + " => c1f0a9d3***####",
                "ClientIp,Header:X-API-Key,PathTemplate => 10.0.0.1|a%7Cb|/api/** => 10.0.0.1|***##|/api/**",
                "ClientIp,Header:X-API-Key => 10.0.0.1|- => 10.0.0.1|-",
                "ClientIp,Header:X-API-Key => passed by name => ***##",
                "PathTemplate => /reset/" + TOKEN + " => /reset/c1f0a9d3***####",
                "Header:X-API-Key => sha256:" + TOKEN + " => sha256:" + TOKEN,
                "Header:Authorization => sha256=" + TOKEN + TOKEN + " => sha256=" + TOKEN + TOKEN,
                "Header:X-User-Id => " + ID + " => " + ID,
                "Principal => " + ID + " => " + ID,
                "Claim:sub => auth0%7C" + TOKEN + " => auth0%7C" + TOKEN,
                "Claim:sid => abc => ***##",
                "Claim:sid => %anonymous:10.0.0.1 => %anonymous:10.0.0.1",
                "Constant:token-endpoint => token-endpoint => token-endpoint"
            })
    void subjectsAreMaskedByPart(String key, String subject, String expected) {
        String masked = Masks.subject(key(key), subject);

        assertThat(masked).matches(pattern(expected));
        assertThat(Masks.subject(key(key), masked)).isEqualTo(masked);
    }

    @Test
    void randomTokensOfAnyEncodingAreMaskedOnce() {
        Random random = new Random(161);
        for (int i = 0; i < 2000; i++) {
            byte[] bytes = new byte[24 + random.nextInt(24)];
            random.nextBytes(bytes);
            String base64 = Base64.getEncoder().encodeToString(bytes);
            for (String token : List.of(
                    base64,
                    URLEncoder.encode(base64, UTF_8),
                    Base64.getUrlEncoder().encodeToString(bytes),
                    HexFormat.of().formatHex(bytes, 0, 16),
                    UUID.nameUUIDFromBytes(bytes).toString())) {
                String masked = Masks.text("/download/" + token + "/invoice");

                assertThat(masked).startsWith("/download/").endsWith("/invoice").contains("***");
                assertThat(Masks.text(masked)).as(token).isEqualTo(masked);
            }
        }
    }

    @Test
    void differentCredentialsStayApart() {
        assertThat(Stream.of(
                                "Bearer " + TOKEN,
                                "Bearer " + ID,
                                "Bearer a1",
                                "Bearer a2",
                                basic("ann:x"),
                                basic("bob:x"))
                        .map(subject -> Masks.subject(key("Header:Authorization"), subject)))
                .doesNotHaveDuplicates();
    }

    @Test
    void aMaskDoesNotConfirmAGuess() {
        List<KeyPart> key = key("Header:Authorization");
        String pin = Masks.subject(key, "4711");

        assertThat(Masks.subject(key, basic("ann:swordfish"))).isEqualTo(Masks.subject(key, basic("ann:letmein")));
        assertThat(IntStream.range(0, 10_000).filter(guess -> Masks.subject(key, Integer.toString(guess))
                        .equals(pin)))
                .hasSizeGreaterThan(20);
    }

    @Test
    void aJobKeepsARandomIdButNoEvidentCredential() {
        assertThat(Masks.jobId(ID)).isEqualTo(ID);
        assertThat(Masks.jobId("evt_" + TOKEN)).isEqualTo("evt_" + TOKEN);
        assertThat(Masks.jobId("logout/" + JWT)).matches(pattern("logout/eyJhbGci***####"));
        assertThat(Masks.jobId("https://a.example/hook?key=" + TOKEN)).doesNotContain(TOKEN);
    }

    @ParameterizedTest
    @ValueSource(strings = {"a", "a1-", "?a=", "eyJ", "%25", "Aa", "://", "token:", "1"})
    void longTextIsBounded(String repeated) {
        assertThat(Masks.text(repeated.repeat(1_000_000))).hasSizeLessThan(10_000);
    }

    @Test
    void exceptionsOfTheLibraryMaskTheirKeys() {
        Exception cause = new IOException("down");

        assertThat(List.of(
                        new CacheLoadException("sessions", ID, cause),
                        new CacheWriteException("sessions", ID, cause),
                        new LockNotAcquiredException("refresh", ID),
                        new LockNotReplicatedException("refresh", ID, 0, 1)))
                .allSatisfy(failure -> assertThat(failure).hasMessageContaining("\"3f2b8c1e***"));
    }

    private static String basic(String credentials) {
        return "Basic " + Base64.getEncoder().encodeToString(credentials.getBytes(UTF_8));
    }

    private static String pattern(String expected) {
        return "\\Q" + expected.replace("#", "\\E[0-9a-f]\\Q") + "\\E";
    }

    private static List<KeyPart> key(String parts) {
        return Stream.of(parts.split(","))
                .map(part -> part.split(":", 2))
                .map(part -> new KeyPart(KeyPart.Source.valueOf(part[0]), part.length == 1 ? null : part[1]))
                .toList();
    }
}
