package io.redtier.runtime.identity;

import java.util.List;
import java.util.Map;

/**
 * What the token of a request proves. Immutable.
 *
 * @param result whether the token is valid, or why it is not
 * @param issuer the verified issuer; empty unless the token is valid
 * @param claims the verified claims that limits use, as strings; an array has one string for each element
 */
public record Identity(TokenResult result, String issuer, Map<String, List<String>> claims) {
    /** The identity of a request without a token. */
    public static final Identity ANONYMOUS = unverified(TokenResult.MISSING);

    public Identity {
        claims = Map.copyOf(claims);
    }

    static Identity unverified(TokenResult result) {
        return new Identity(result, "", Map.of());
    }

    /** Returns whether the request has a valid token. */
    public boolean isVerified() {
        return result == TokenResult.VALID;
    }

    /** Returns the values of a claim: none if the claim is absent or the token is invalid, several for an array. */
    public List<String> values(String claim) {
        return claims.getOrDefault(claim, List.of());
    }
}
