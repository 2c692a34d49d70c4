package io.redtier.runtime.identity;

import static io.redtier.runtime.testing.KeyServer.payload;
import static io.redtier.runtime.testing.SigningKey.encode;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.redtier.runtime.RequestAttributes;
import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.testing.KeyServer;
import io.redtier.runtime.testing.SigningKey;
import io.redtier.runtime.testing.TokenPolicies;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** The result for each kind of token, with keys from a key server. */
class TokenVerificationIT {
    private static final SigningKey RSA = SigningKey.generate("rsa", "RS256");
    private static final SigningKey EC = SigningKey.generate("ec", "ES256");
    private static final SigningKey ED = SigningKey.generate("ed", "EdDSA");
    private static final long NOW = 1_700_000_000;
    private static final String ANN = payload("'sub': 'ann'");

    private static KeyServer server;
    private static PolicyDocument document;
    private static Identities identities;

    @BeforeAll
    static void start() {
        server = new KeyServer(RSA, EC, ED);
        document = TokenPolicies.document("redis:1", Map.of("limit", TokenPolicies.jwt(server, "Anonymous") + """
                , 'key': [{'from': 'Claim', 'name': 'sub'}], 'when': {'claims': [{'name': 'realm_access.roles'},
                  {'name': 'https://example.com/app.plan'}, {'name': 'scope'}, {'name': 'verified'}]}
                """));
        identities = new Identities(
                () -> document, new SimpleMeterRegistry(), Clock.fixed(Instant.ofEpochSecond(NOW), ZoneOffset.UTC));
        identities.prepare(document, Duration.ofMinutes(1));
    }

    @AfterAll
    static void stop() {
        identities.close();
        server.close();
    }

    static Stream<Arguments> tokens() throws GeneralSecurityException {
        String[] parts = RSA.sign(ANN).split("\\.", -1);
        SigningKey foreign = SigningKey.generate("ec", "ES256");
        return Stream.of(
                arguments("RSA", RSA.sign(ANN), TokenResult.VALID),
                arguments("ECDSA", EC.sign(ANN), TokenResult.VALID),
                arguments("EdDSA", ED.sign(ANN), TokenResult.VALID),
                arguments("no key ID", RSA.sign("{'alg': 'RS256'}", ANN), TokenResult.VALID),
                arguments(
                        "several audiences",
                        RSA.sign(ANN.replace("'shop-api'", "['x', 'shop-api']")),
                        TokenResult.VALID),
                arguments("within the clock skew", RSA.sign(expiring(NOW - 59)), TokenResult.VALID),
                arguments("expired", RSA.sign(expiring(NOW - 60)), TokenResult.EXPIRED),
                arguments("no expiry", RSA.sign(ANN.replace("'exp'", "'iat'")), TokenResult.MALFORMED),
                arguments("not valid yet", RSA.sign(payload("'nbf': " + (NOW + 61))), TokenResult.NOT_YET_VALID),
                arguments("wrong audience", RSA.sign(ANN.replace("shop-api", "bank")), TokenResult.WRONG_AUDIENCE),
                arguments("no audience", RSA.sign(ANN.replace("'aud'", "'azp'")), TokenResult.WRONG_AUDIENCE),
                arguments("wrong issuer", RSA.sign(ANN.replace("login.", "other.")), TokenResult.UNKNOWN_ISSUER),
                arguments(
                        "alg none",
                        encode("{'alg': 'none'}") + "." + encode(ANN) + ".",
                        TokenResult.UNSUPPORTED_ALGORITHM),
                arguments("the public key as a shared key", hmac(), TokenResult.UNSUPPORTED_ALGORITHM),
                arguments("unknown key ID", RSA.sign("{'alg': 'RS256', 'kid': 'x'}", ANN), TokenResult.UNKNOWN_KEY),
                arguments("another key with a known ID", foreign.sign(ANN), TokenResult.BAD_SIGNATURE),
                arguments(
                        "a key in the token",
                        foreign.sign("{'alg': 'ES256', 'jwk': " + foreign.jwk() + "}", ANN),
                        TokenResult.BAD_SIGNATURE),
                arguments(
                        "changed payload",
                        parts[0] + "." + encode(payload("'sub': 'bob'")) + "." + parts[2],
                        TokenResult.BAD_SIGNATURE),
                arguments("no signature", parts[0] + "." + parts[1] + ".", TokenResult.BAD_SIGNATURE),
                arguments(
                        "unknown critical header",
                        RSA.sign("{'alg': 'RS256', 'crit': ['x'], 'x': 1}", ANN),
                        TokenResult.BAD_SIGNATURE),
                arguments("a claim twice", RSA.sign(payload("'sub': 'a', 'sub': 'b'")), TokenResult.MALFORMED),
                arguments("deep nesting", RSA.sign("[".repeat(5000) + "]".repeat(5000)), TokenResult.MALFORMED),
                arguments("large", RSA.sign(payload("'x': '" + "x".repeat(11_000) + "'")), TokenResult.VALID),
                arguments("oversized", RSA.sign(payload("'x': '" + "x".repeat(13_000) + "'")), TokenResult.OVERSIZED),
                arguments("not a token", "abc", TokenResult.MALFORMED),
                arguments("a repeated header", RequestAttributes.REPEATED, TokenResult.MALFORMED),
                arguments("empty", "", TokenResult.MISSING));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("tokens")
    void givesTheDocumentedResult(String name, String token, TokenResult expected) {
        for (String header : List.of("Bearer " + token, "bearer  " + token, token)) {
            Identity identity = verify(header);

            assertThat(identity.result()).as(name).isEqualTo(expected);
            assertThat(identity.isVerified() || identity.claims().isEmpty()).isTrue();
        }
    }

    @Test
    void keepsOnlyTheClaimsThatLimitsUse() {
        Identity identity = verify(RSA.sign(payload("""
                'sub': 12345678901234567890, 'email': 'ann@example.com', 'realm_access': {'roles': ['a', {}, '', 'b']},
                'https://example.com/app': {'plan': 'pro'}, 'scope': 'read write', 'verified': true
                """)));

        assertThat(identity.claims())
                .isEqualTo(Map.of(
                        "sub", List.of("12345678901234567890"),
                        "realm_access.roles", List.of("a", "b"),
                        "https://example.com/app.plan", List.of("pro"),
                        "scope", List.of("read", "write"),
                        "verified", List.of("true")));
    }

    private static Identity verify(String header) {
        return identities
                .of(
                        document,
                        RequestAttributes.builder()
                                .header("Authorization", header)
                                .build())
                .verify("limit");
    }

    private static String expiring(long time) {
        return ANN.replaceFirst("'exp': [0-9]+", "'exp': " + time);
    }

    private static String hmac() throws GeneralSecurityException {
        String content = encode("{'alg': 'HS256', 'kid': 'rsa'}") + "." + encode(ANN);
        Mac mac = Mac.getInstance("HmacSHA256");
        mac.init(new SecretKeySpec(RSA.pair().getPublic().getEncoded(), "HmacSHA256"));
        return content + "." + encode(mac.doFinal(content.getBytes(StandardCharsets.US_ASCII)));
    }
}
