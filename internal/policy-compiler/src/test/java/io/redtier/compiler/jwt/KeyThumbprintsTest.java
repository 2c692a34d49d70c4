package io.redtier.compiler.jwt;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.redtier.crds.policy.RateLimitPolicy;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import org.junit.jupiter.api.Test;

class KeyThumbprintsTest {
    @Test
    void copiesThumbprintsOrComputesThemFromTheCertificate() {
        RateLimitPolicy policy = Serialization.unmarshal("""
                apiVersion: redtier.io/v1alpha1
                kind: RateLimitPolicy
                metadata: {name: api, namespace: shop}
                spec: {jwt: {issuers: [{issuer: login, audiences: [shop], jwksSecretRef: {name: keys}}]}}
                """, RateLimitPolicy.class);
        // The certificate is "abc", whose digests FIPS 180 lists.
        String keys = "{\"keys\": [{\"kty\": \"RSA\", \"x5t\": \"given\"}, {\"kty\": \"RSA\", \"x5c\": [\"YWJj\"]}]}";

        ResolvedJwt resolved = ResolvedJwt.of(policy, name -> new SecretBuilder()
                .addToData("jwks.json", Base64.getEncoder().encodeToString(keys.getBytes(StandardCharsets.UTF_8)))
                .build());

        assertThat(resolved.json().at("/issuers/0/jwks").asText())
                .contains(
                        "\"x5t\":\"given\"",
                        "\"x5t\":\"qZk-NkcGgWq6PiVxeFDCbJzQ2J0\"",
                        "\"x5t#S256\":\"ungWv48Bz-pBQUDeXa4iI7ADYaOWF3qctBD_YfIAFa0\"")
                .doesNotContain("x5c");
    }
}
