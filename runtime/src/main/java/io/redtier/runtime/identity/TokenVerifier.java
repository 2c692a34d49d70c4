package io.redtier.runtime.identity;

import io.redtier.runtime.document.JwtEntry.Issuer;
import java.io.IOException;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.jose4j.jwa.AlgorithmConstraints;
import org.jose4j.jwa.AlgorithmConstraints.ConstraintType;
import org.jose4j.jwk.PublicJsonWebKey;
import org.jose4j.jws.JsonWebSignature;
import org.jose4j.lang.JoseException;

/** Verifies tokens against the issuers of a policy, with the keys that are in memory. Thread-safe. */
final class TokenVerifier {
    /** Only asymmetric algorithms: a policy document is not secret, so it cannot hold shared keys. */
    private static final Set<String> ALGORITHMS =
            Set.of("RS256", "RS384", "RS512", "PS256", "PS384", "PS512", "ES256", "ES384", "ES512", "EdDSA");

    private static final AlgorithmConstraints PERMITTED =
            new AlgorithmConstraints(ConstraintType.PERMIT, ALGORITHMS.toArray(String[]::new));

    private record TrustedIssuer(Issuer entry, KeySource source) {}

    private final Map<String, TrustedIssuer> issuers = new HashMap<>();
    private final Set<String> claimNames;

    /** @param claimNames the claims to keep */
    TokenVerifier(List<Issuer> issuers, Set<String> claimNames, Function<Issuer, KeySource> sources) {
        issuers.forEach(issuer -> this.issuers.put(issuer.issuer(), new TrustedIssuer(issuer, sources.apply(issuer))));
        this.claimNames = claimNames;
    }

    /** Returns whether any issuer has no keys. */
    boolean lacksKeys() {
        return issuers.values().stream()
                .anyMatch(issuer -> isEmpty(issuer.source().keys()));
    }

    private static boolean isEmpty(PublicKeys keys) {
        return keys == null || keys.byText().isEmpty();
    }

    /** Adds the reason for each issuer whose keys could not be loaded. */
    void addErrors(Map<String, String> errors) {
        issuers.forEach((name, issuer) -> issuer.source().error().ifPresent(error -> errors.put(name, error)));
    }

    /**
     * Verifies a token. Never throws, because a failure in the limiter would let the request bypass its limits.
     *
     * @param now seconds since 1970
     */
    Verification verify(String token, long now) {
        try {
            JsonWebSignature signature = new JsonWebSignature();
            signature.setAlgorithmConstraints(PERMITTED);
            signature.setCompactSerialization(token);
            String algorithm = signature.getAlgorithmHeaderValue();
            if (algorithm == null || !ALGORITHMS.contains(algorithm)) {
                return Verification.failed(TokenResult.UNSUPPORTED_ALGORITHM);
            }
            Claims claims = Claims.parse(signature.getUnverifiedPayloadBytes());
            TrustedIssuer issuer = issuers.get(claims.issuer());
            // The claims are checked first, because the signature costs far more.
            TokenResult result = check(claims, issuer, now);
            return result == TokenResult.VALID
                    ? checkSignature(signature, claims, issuer)
                    : Verification.failed(result);
        } catch (JoseException | IOException | RuntimeException | StackOverflowError e) {
            // Nothing is logged, because the messages quote the token. Deeply nested JSON may overflow the stack.
            return Verification.failed(TokenResult.MALFORMED);
        }
    }

    private static TokenResult check(Claims claims, TrustedIssuer issuer, long now) {
        if (!claims.hasValidTimes()) {
            return TokenResult.MALFORMED;
        }
        if (issuer == null) {
            return TokenResult.UNKNOWN_ISSUER;
        }
        if (Collections.disjoint(issuer.entry().audiences(), claims.audiences())) {
            return TokenResult.WRONG_AUDIENCE;
        }
        if (Verification.isExpired(claims.seconds("exp"), now)) {
            return TokenResult.EXPIRED;
        }
        return claims.seconds("nbf") > now + Verification.CLOCK_SKEW_SECONDS
                ? TokenResult.NOT_YET_VALID
                : TokenResult.VALID;
    }

    private Verification checkSignature(JsonWebSignature signature, Claims claims, TrustedIssuer issuer)
            throws JoseException {
        PublicKeys keys = issuer.source().keys();
        if (isEmpty(keys)) {
            return Verification.failed(TokenResult.KEYS_UNAVAILABLE);
        }
        List<Map.Entry<String, PublicJsonWebKey>> candidates = keys.candidates(
                PublicKeys.Reference.of(signature), signature.getKeyType(), signature.getAlgorithmHeaderValue());
        for (Map.Entry<String, PublicJsonWebKey> key : candidates) {
            if (isSignedBy(signature, key.getValue())) {
                Identity identity =
                        new Identity(TokenResult.VALID, issuer.entry().issuer(), claims.select(claimNames));
                return new Verification(identity, claims.seconds("exp"), issuer.source(), key.getKey());
            }
        }
        // A new key may also have the ID of the previous key, or no ID.
        issuer.source().requestRefresh();
        return Verification.failed(candidates.isEmpty() ? TokenResult.UNKNOWN_KEY : TokenResult.BAD_SIGNATURE);
    }

    private static boolean isSignedBy(JsonWebSignature signature, PublicJsonWebKey key) {
        try {
            signature.setKey(key.getPublicKey());
            return signature.verifySignature();
        } catch (JoseException e) {
            // For example a key on another curve, or an RSA key below 2048 bits.
            return false;
        }
    }
}
