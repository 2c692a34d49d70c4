package io.redtier.runtime.identity;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.runtime.identity.VerifiedTokens.Key;
import io.redtier.runtime.testing.KeyServer;
import io.redtier.runtime.testing.SigningKey;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class VerifiedTokensTest {
    private static final KeySource KEYS = KeySource.of(KeyServer.keySet(SigningKey.generate("k", "ES256")));
    private static final long EXPIRY = 1000;

    private final VerifiedTokens cache = new VerifiedTokens(1 << 20);

    @Test
    void staysWithinItsSizeHoweverManyTokensArrive() {
        Verification verification = valid("ann");
        for (int i = 0; i < 50_000; i++) {
            cache.put(new Key(1, i, 0, 0, 0), verification);
        }

        assertThat(cache.size()).isBetween(2000L, 4000L);
    }

    @Test
    void holdsFewerTokensWithLargeClaims() {
        Verification verification = valid("x".repeat(10_000));
        for (int i = 0; i < 1000; i++) {
            cache.put(new Key(1, i, 0, 0, 0), verification);
        }

        assertThat(cache.size()).isLessThan(100);
    }

    @Test
    void forgetsATokenWhenItExpires() {
        cache.put(Key.of(1, "token"), valid("ann"));

        assertThat(cache.get(Key.of(1, "token"), EXPIRY + 59)).isNotNull();
        assertThat(cache.get(Key.of(1, "token"), EXPIRY + 60)).isNull();
    }

    @Test
    void doesNotShareTokensBetweenVerifiersOrStoreInvalidOnes() {
        cache.put(Key.of(1, "token"), valid("ann"));
        cache.put(Key.of(1, "forged"), Verification.failed(TokenResult.BAD_SIGNATURE));

        assertThat(cache.get(Key.of(2, "token"), 0)).isNull();
        assertThat(cache.size()).isEqualTo(1);
    }

    private static Verification valid(String subject) {
        return new Verification(
                new Identity(TokenResult.VALID, KeyServer.ISSUER, Map.of("sub", List.of(subject))),
                EXPIRY,
                KEYS,
                KEYS.keys().byText().keySet().iterator().next());
    }
}
