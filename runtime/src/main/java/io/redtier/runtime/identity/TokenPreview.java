package io.redtier.runtime.identity;

import io.redtier.runtime.RequestAttributes;
import io.redtier.runtime.document.JwtEntry.Issuer;
import io.redtier.runtime.document.LimitEntry;
import java.io.IOException;
import java.time.Instant;
import java.util.Optional;
import org.jose4j.jws.JsonWebSignature;
import org.jose4j.lang.JoseException;

/**
 * Explains what instances would make of a token. Downloads nothing, so it assumes that the signature is valid if the
 * issuer's keys are at a URL. Never use it to decide about a request.
 *
 * @param description for people; contains nothing of the token
 */
public record TokenPreview(Identity identity, String description) {
    private static final KeySource NOT_DOWNLOADED = new KeySource.Fixed(null, Optional.empty());

    /** Returns the preview for a limit that uses a token. */
    public static TokenPreview of(LimitEntry limit, RequestAttributes request) {
        String token = Identities.token(request.header(limit.jwt().header()));
        Identity identity = Identities.unverifiable(token);
        if (identity == null) {
            identity = new TokenVerifier(limit.jwt().issuers(), limit.claimNames(), TokenPreview::source)
                    .verify(token, Instant.now().getEpochSecond())
                    .identity();
        }
        return identity.result() == TokenResult.KEYS_UNAVAILABLE
                ? assumingValidSignature(limit, token)
                : new TokenPreview(identity, identity.result().description());
    }

    private static KeySource source(Issuer issuer) {
        return issuer.jwks() == null ? NOT_DOWNLOADED : KeySource.of(issuer.jwks());
    }

    private static TokenPreview assumingValidSignature(LimitEntry limit, String token) {
        try {
            JsonWebSignature signature = new JsonWebSignature();
            signature.setCompactSerialization(token);
            Claims claims = Claims.parse(signature.getUnverifiedPayloadBytes());
            if (limit.jwt().issuers().stream()
                    .anyMatch(issuer -> issuer.issuer().equals(claims.issuer()) && issuer.jwks() != null)) {
                return new TokenPreview(Identity.unverified(TokenResult.KEYS_UNAVAILABLE), KeySource.NO_KEYS);
            }
            return new TokenPreview(
                    new Identity(TokenResult.VALID, claims.issuer(), claims.select(limit.claimNames())),
                    "the token is valid if its signature is; only instances check signatures against jwksUrl");
        } catch (JoseException | IOException e) {
            throw new IllegalStateException("the token was parsed before", e);
        }
    }
}
