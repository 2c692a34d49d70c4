package io.redtier.runtime.identity;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.runtime.document.JwtEntry.Issuer;
import io.redtier.runtime.testing.SigningKey;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tokens in the forms that identity providers issue. */
class ProviderTokensTest {
    private static final List<SigningKey> KEYS = IntStream.range(0, 6)
            .mapToObj(i -> SigningKey.generate("key" + i, "ES256"))
            .toList();
    private static final String KEY_SET = KEYS.stream()
            .map(key -> key.jwk()
                    .replace("{", "{\"x5t\": \"sha1-%1$s\", \"x5t#S256\": \"sha256-%1$s\", ".formatted(key.id())))
            .collect(Collectors.joining(",", "{\"keys\": [", "]}"));
    private static final TokenVerifier VERIFIER = new TokenVerifier(
            List.of(new Issuer("login", List.of("shop"), null, null, KEY_SET)),
            Set.of(),
            issuer -> KeySource.of(issuer.jwks()));

    private static TokenResult verify(String scheme, String header, String claims) {
        String token =
                KEYS.get(5).sign("{'alg': 'ES256', " + header + "}", "{'iss': 'login', 'exp': 1000, " + claims + "}");
        return VERIFIER.verify(Identities.token(scheme + token), 0).identity().result();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            'client_id': 'shop'                | VALID
            'client_id': 'bank'                | WRONG_AUDIENCE
            'client_id': 'bank', 'aud': 'shop' | VALID
            'client_id': 'shop', 'aud': 'bank' | WRONG_AUDIENCE
            'client_id': 'shop', 'aud': []     | WRONG_AUDIENCE
            'client_id': 'shop', 'aud': null   | WRONG_AUDIENCE
            """)
    void clientIdCountsOnlyWithoutAud(String claims, TokenResult result) {
        assertThat(verify("Bearer ", "'kid': 'key5'", claims)).isEqualTo(result);
    }

    @ParameterizedTest
    @ValueSource(strings = {"DPoP ", "dpop  ", "Bearer\t"})
    void acceptsTheScheme(String scheme) {
        assertThat(verify(scheme, "'kid': 'key5'", "'aud': 'shop'")).isEqualTo(TokenResult.VALID);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            'x5t': 'sha1-key5'               | VALID
            'x5t#S256': 'sha256-key5'        | VALID
            'x5t': 'key5'                    | VALID
            'kid': 'key5', 'x5t': 'renewed'  | VALID
            'kid': 'x', 'x5t': 'sha1-key5'   | VALID
            'x5t': 'sha1-key4'               | BAD_SIGNATURE
            'kid': 'x', 'x5t': 'x'           | UNKNOWN_KEY
            """)
    void selectsTheKeyByItsThumbprint(String header, TokenResult result) {
        assertThat(verify("", header, "'aud': 'shop'")).isEqualTo(result);
    }
}
