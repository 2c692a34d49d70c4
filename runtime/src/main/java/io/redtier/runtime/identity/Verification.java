package io.redtier.runtime.identity;

/**
 * The result of verifying a token, with what is needed to tell whether the result still holds. Immutable.
 *
 * @param expiry the claim {@code exp}, in seconds since 1970
 * @param source the keys of the token's issuer; null unless the token is valid
 * @param key    the text of the key that signed the token; null unless the token is valid
 */
record Verification(Identity identity, long expiry, KeySource source, String key) {
    /** How far the clocks of the issuer and this instance may differ. */
    static final long CLOCK_SKEW_SECONDS = 60;

    static Verification failed(TokenResult result) {
        return new Verification(Identity.unverified(result), 0, null, null);
    }

    static boolean isExpired(long expiry, long now) {
        return now - CLOCK_SKEW_SECONDS >= expiry;
    }

    /** Returns whether a valid token has not expired since, and its issuer still publishes its key. */
    boolean holdsAt(long now) {
        return !isExpired(expiry, now) && source.keys().byText().containsKey(key);
    }
}
