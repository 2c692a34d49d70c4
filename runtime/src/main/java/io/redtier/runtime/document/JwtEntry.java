package io.redtier.runtime.document;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;

/**
 * How a limit verifies the JSON Web Token of a request.
 *
 * @param issuers        the issuers whose tokens are accepted; at least one
 * @param header         the request header that carries the token, with or without the scheme {@code Bearer}
 * @param onInvalidToken what happens to a request without a valid token
 */
public record JwtEntry(List<Issuer> issuers, String header, OnInvalidToken onInvalidToken) {
    public JwtEntry {
        issuers = List.copyOf(issuers);
    }

    /** What happens to a request whose token is missing or invalid, or lacks a claim that the limit counts by. */
    public enum OnInvalidToken {
        /** The request is counted by its client address. */
        Anonymous,
        /** The request is rejected with status 401. */
        Reject
    }

    /**
     * One issuer. Exactly one of {@code jwksUrl} and {@code jwks} is set.
     *
     * @param issuer    the value of the claim {@code iss}
     * @param audiences the claim {@code aud} must contain one of these values
     * @param jwksUrl   where each instance fetches the issuer's public keys; may be null
     * @param caBundle  PEM certificates of the CAs that are trusted for {@code jwksUrl}; null for those of the JVM
     * @param jwks      the issuer's public keys, as the JSON text of a key set; may be null
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Issuer(String issuer, List<String> audiences, String jwksUrl, String caBundle, String jwks) {
        public Issuer {
            audiences = List.copyOf(audiences);
        }
    }
}
