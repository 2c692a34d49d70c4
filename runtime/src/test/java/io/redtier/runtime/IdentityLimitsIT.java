package io.redtier.runtime;

import static io.redtier.runtime.testing.KeyServer.payload;
import static io.redtier.runtime.testing.TokenPolicies.issuer;
import static io.redtier.runtime.testing.TokenPolicies.jwks;
import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.document.PolicyDocuments;
import io.redtier.runtime.testing.KeyServer;
import io.redtier.runtime.testing.OneRedis;
import io.redtier.runtime.testing.SigningKey;
import io.redtier.runtime.testing.TokenPolicies;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;

/** Limits by verified claims and by secret key parts, on a real Redis. */
class IdentityLimitsIT {
    @RegisterExtension
    static final OneRedis REDIS = new OneRedis();

    private static final SigningKey KEY = SigningKey.generate("one", "ES256");
    private static final SigningKey OTHER = SigningKey.generate("one", "ES256");
    private static final String BY_SUB = "'key': [{'from': 'Claim', 'name': 'sub'}], ";
    private static final String ANONYMOUS = "%anonymous:192.0.2.1";
    private static final String JWT =
            "'jwt': {'issuers': [" + issuer(KeyServer.ISSUER, jwks(KEY)) + ", " + issuer("partner", jwks(OTHER)) + "]}";
    private static final String REJECTING = JWT.replace("{'issuers'", "{'onInvalidToken': 'Reject', 'issuers'");
    /** As {@code printf abc | sha256sum} prints it. */
    private static final String HASH_OF_ABC = "sha256:ba7816bf8f01cfea414140de5dae2223";

    private final SimpleMeterRegistry meters = new SimpleMeterRegistry();
    private Redtier redtier;

    @AfterEach
    void stop() {
        redtier.close();
    }

    @Test
    void countsEachUserAcrossTokensAndForgedTokensByAddress() {
        start(Map.of("user", BY_SUB + JWT));
        RequestAttributes forged = request(OTHER.sign(payload("'sub': 'ann'")));

        assertThat(Stream.of(forged, request(""), forged).map(this::allowed)).containsExactly(true, true, false);
        assertThat(Stream.of(1, 2, 3).map(id -> allowed(signed("'sub': 'ann', 'jti': " + id))))
                .containsExactly(true, true, false);
        assertThat(allowed(signed("'sub': 'bob'"))).isTrue();
        assertThat(meters.counter("redtier.limit.tokens", "result", "bad_signature")
                        .count())
                .isEqualTo(2);
    }

    @Test
    void subjectsOfAnonymousClientsAndOfOtherIssuersCannotCollideWithClaims() {
        start(Map.of("user", BY_SUB + JWT));
        RequestAttributes partner = request(OTHER.sign(payload("'sub': 'ann'").replace(KeyServer.ISSUER, "partner")));

        assertThat(subjects(signed("'name': 'no subject'"))).containsExactly(ANONYMOUS);
        assertThat(subjects(signed("'sub': '" + ANONYMOUS + "'"))).containsExactly("%25anonymous:192.0.2.1");
        assertThat(subjects(signed("'sub': 'ann'"))).containsExactly("ann");
        assertThat(subjects(partner)).containsExactly("ann%issuer:partner");
    }

    @Test
    void matchesOnClaimsAndVerifiesOnceForAllLimits() {
        start(Map.of(
                "admin", BY_SUB + "'when': {'claims': [{'name': 'roles', 'value': 'admin'}]}, " + JWT,
                "guest", "'key': [{'from': 'ClientIp'}], 'when': {'authenticated': false}, " + JWT,
                "member", BY_SUB + "'when': {'authenticated': true}, " + JWT));

        assertThat(names(signed("'sub': 'ann', 'roles': ['user', 'admin']"))).containsExactly("admin", "member");
        assertThat(names(signed("'sub': 'bob', 'roles': 'administrator'"))).containsExactly("member");
        assertThat(names(request(OTHER.sign(payload("'sub': 'eve', 'roles': 'admin'")))))
                .containsExactly("guest");
        assertThat(meters.counter("redtier.limit.tokens", "result", "valid").count())
                .isEqualTo(2);
    }

    @Test
    void rejectsWith401OnlyWhereALimitNeedsTheToken() {
        start(Map.of("user", BY_SUB + "'when': {'paths': ['/api/**']}, " + REJECTING));

        for (RequestAttributes request : List.of(request(""), request("abc"), signed("'name': 'no subject'"))) {
            Decision decision = redtier.limiter().check(request);
            assertThat(decision.allowed()).isFalse();
            assertThat(decision.status()).isEqualTo(401);
            assertThat(RateLimitHeaders.of(decision)).isEqualTo(Map.of("WWW-Authenticate", "Bearer"));
            assertThat(RateLimitProblem.of(decision).name()).isEqualTo("token-required");
        }
        assertThat(allowed(signed("'sub': 'ann'"))).isTrue();
        assertThat(allowed(
                        RequestAttributes.builder().method("GET").path("/login").build()))
                .isTrue();
        assertThat(allowed(RequestAttributes.builder()
                        .method("OPTIONS")
                        .path("/api/x")
                        .preflight(true)
                        .build()))
                .isTrue();
        assertThat(keys()).singleElement().asString().contains("{ann}");
    }

    @Test
    void aTokenGets503WhileItsIssuerHasNoKeys() {
        start(Map.of("user", BY_SUB + REJECTING.replace(jwks(KEY), jwks())));

        Decision decision = redtier.limiter().check(signed("'sub': 'ann'"));

        assertThat(decision.allowed()).isFalse();
        assertThat(decision.status()).isEqualTo(503);
        assertThat(RateLimitHeaders.of(decision)).isEqualTo(Map.of("Retry-After", "5"));
        assertThat(RateLimitProblem.of(decision).name()).isEqualTo("issuer-keys-unavailable");
        assertThat(redtier.limiter().check(request("")).status()).isEqualTo(401);
    }

    @Test
    void aPolicyWithANewKeyUrlTakesEffectWithItsKeys(@TempDir Path directory) throws IOException {
        Path file = directory.resolve("policies.json");
        Files.write(file, PolicyDocuments.write(document(Map.of("user", BY_SUB + REJECTING))));
        RequestAttributes request = signed("'sub': 'ann'");
        List<Boolean> allowedAtChange = new CopyOnWriteArrayList<>();
        try (KeyServer server = new KeyServer(KEY)) {
            redtier = Redtier.builder()
                    .policyDirectory(directory)
                    .commandTimeout(Duration.ofSeconds(10))
                    .onPolicyChange(changed -> {
                        if (changed.generation() == 2) {
                            allowedAtChange.add(allowed(request));
                        }
                    })
                    .build();
            assertThat(allowed(request)).isTrue();

            PolicyDocument byUrl = document(Map.of("user", BY_SUB + TokenPolicies.jwt(server, "Reject")));
            Files.write(file, PolicyDocuments.write(byUrl.withGeneration(2)));

            eventually().until(() -> !allowedAtChange.isEmpty());
            assertThat(allowedAtChange).containsExactly(true);
            assertThat(server.requests()).isEqualTo(1);
        }
    }

    @Test
    void shadowModeRejectsNoToken() {
        start(Map.of("user", BY_SUB + "'mode': 'Shadow', " + REJECTING));

        Decision decision = redtier.limiter().check(request(""));

        assertThat(decision.allowed()).isTrue();
        assertThat(decision.limits().get(0).within()).isFalse();
        assertThat(RateLimitHeaders.of(decision)).isEmpty();
    }

    @Test
    void stillRejectsWithoutRedis() {
        redtier = Redtier.builder()
                .document(TokenPolicies.document("127.0.0.1:1", Map.of("user", BY_SUB + REJECTING)))
                .build();

        assertThat(RateLimitProblem.of(redtier.limiter().check(request(""))).status())
                .isEqualTo(401);
        assertThat(allowed(signed("'sub': 'ann'"))).isTrue();
    }

    @Test
    void theAsynchronousLimiterVerifiesOnAnotherThread() {
        start(Map.of("user", BY_SUB + JWT));
        String token = KEY.sign(payload("'sub': 'ann'"));
        Thread[] lastReader = new Thread[1];
        RequestAttributes request = RequestAttributes.builder()
                .method("GET")
                .path("/")
                .headers(name -> {
                    // Later stages read other headers, in the caller's thread if the verification has finished first.
                    if (!name.equals("Authorization")) {
                        return "";
                    }
                    lastReader[0] = Thread.currentThread();
                    return token;
                })
                .build();

        Decision first =
                redtier.asyncLimiter().check(request).toCompletableFuture().join();
        assertThat(first.limits().get(0).subject()).isEqualTo("ann");
        assertThat(lastReader[0]).isNotSameAs(Thread.currentThread());

        Decision second =
                redtier.asyncLimiter().check(request).toCompletableFuture().join();
        assertThat(second.limits().get(0).remaining()).isZero();
        assertThat(lastReader[0]).as("a cached token needs no other thread").isSameAs(Thread.currentThread());
    }

    @Test
    void hashesSecretPartsInEveryWayOfChecking() {
        start(Map.of("key", "'key': [{'from': 'Header', 'name': 'X-API-Key', 'secret': true}]"));
        RateLimiter limiter = redtier.limiter();

        assertThat(subjects(
                        RequestAttributes.builder().header("X-API-Key", "abc").build()))
                .containsExactly(HASH_OF_ABC);
        assertThat(limiter.check("key", "abc", 1).limits().get(0).remaining()).isZero();
        assertThat(redtier.asyncLimiter()
                        .check("key", "abc", 1)
                        .toCompletableFuture()
                        .join()
                        .allowed())
                .isFalse();
        assertThat(limiter.explain("key", HASH_OF_ABC).toString()).contains("{" + HASH_OF_ABC + "}");
        assertThat(limiter.explain("key", "abc").toString()).contains("{" + HASH_OF_ABC + "}");
        assertThat(keys()).singleElement().asString().startsWith("rl:key:{" + HASH_OF_ABC + "}:");
        assertThat(limiter.check("key", HASH_OF_ABC, 1).allowed())
                .as("a hash is no credential")
                .isTrue();
    }

    @Test
    void anUnmarkedCredentialKeepsTheRedisKeyOfVersion020() {
        start(Map.of("key", "'key': [{'from': 'Header', 'name': 'X-API-Key'}]"));

        redtier.limiter()
                .check(RequestAttributes.builder().header("X-API-Key", "abc").build());

        assertThat(keys())
                .containsExactly("rl:key:{abc}:f3600000-" + Integer.toHexString("Header=X-API-Key".hashCode()));
    }

    private void start(Map<String, String> limits) {
        redtier = Redtier.builder()
                .document(document(limits))
                .meterRegistry(meters)
                .commandTimeout(Duration.ofSeconds(10))
                .build();
    }

    private static PolicyDocument document(Map<String, String> limits) {
        return TokenPolicies.document(REDIS.server().address(), limits);
    }

    private static RequestAttributes signed(String claims) {
        return request(KEY.sign(payload(claims)));
    }

    private static RequestAttributes request(String token) {
        return RequestAttributes.builder()
                .method("GET")
                .path("/api/x")
                .clientIp("192.0.2.1")
                .header("Authorization", "Bearer " + token)
                .build();
    }

    private boolean allowed(RequestAttributes request) {
        return redtier.limiter().check(request).allowed();
    }

    private Stream<String> subjects(RequestAttributes request) {
        return redtier.limiter().check(request).limits().stream().map(Decision.Limit::subject);
    }

    private Stream<String> names(RequestAttributes request) {
        return redtier.limiter().check(request).limits().stream().map(Decision.Limit::name);
    }

    private static Set<String> keys() {
        try (Jedis redis = REDIS.server().connect()) {
            return redis.keys("rl:*");
        }
    }
}
