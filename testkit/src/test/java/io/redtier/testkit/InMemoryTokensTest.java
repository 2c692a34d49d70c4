package io.redtier.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.runtime.Decision;
import io.redtier.runtime.RequestAttributes;
import io.redtier.runtime.testing.KeyServer;
import io.redtier.runtime.testing.SigningKey;
import io.redtier.runtime.testing.TokenPolicies;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;

class InMemoryTokensTest {
    @Test
    void tokensExpireByTheClockOfTheTestKit() {
        SigningKey key = SigningKey.generate("one", "ES256");
        String limit = "'key': [{'from': 'Claim', 'name': 'sub'}], 'jwt': {'onInvalidToken': 'Reject', 'issuers': ["
                + TokenPolicies.issuer(KeyServer.ISSUER, TokenPolicies.jwks(key)) + "]}";
        try (InMemoryRedtier kit = InMemoryRedtier.start(TokenPolicies.document("redis:1", Map.of("user", limit)))) {
            long expiry = kit.time().clock().instant().getEpochSecond() + 10;
            String token =
                    key.sign(KeyServer.payload("'sub': 'ann'").replaceFirst("'exp': [0-9]+", "'exp': " + expiry));
            RequestAttributes request = RequestAttributes.builder()
                    .header("Authorization", "Bearer " + token)
                    .build();

            Decision valid = kit.redtier().limiter().check(request);
            assertThat(valid.allowed()).isTrue();
            assertThat(valid.limits().get(0).subject()).isEqualTo("ann");

            kit.time().advance(Duration.ofSeconds(70));
            assertThat(kit.redtier().limiter().check(request).status()).isEqualTo(401);
        }
    }
}
