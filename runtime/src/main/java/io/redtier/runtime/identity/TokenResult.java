package io.redtier.runtime.identity;

import java.util.Locale;

/** The outcome of verifying the token of a request. */
public enum TokenResult {
    VALID("the token is valid"),
    MISSING("the request has no token"),
    OVERSIZED("the token is too large"),
    MALFORMED("the token is not a signed JWT with an expiry time"),
    UNSUPPORTED_ALGORITHM("the token's algorithm is not supported"),
    UNKNOWN_ISSUER("the token's issuer is not accepted"),
    WRONG_AUDIENCE("the token is meant for another audience"),
    EXPIRED("the token has expired"),
    NOT_YET_VALID("the token is not valid yet"),
    UNKNOWN_KEY("the token's signing key is unknown"),
    KEYS_UNAVAILABLE("the issuer's keys have not been loaded"),
    BAD_SIGNATURE("the token's signature is invalid");

    private final String description;

    TokenResult(String description) {
        this.description = description;
    }

    /** Returns a sentence for people, which contains nothing of the token. */
    public String description() {
        return description;
    }

    /** Returns the value of the metric label {@code result}. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}
