package io.redtier.runtime.identity;

import java.util.Optional;

/** Provides the public keys of an issuer from memory. Thread-safe; no method blocks. */
interface KeySource {
    /** Returns the keys, or null if none have been loaded. */
    PublicKeys keys();

    /** Returns why the last attempt to load the keys failed; empty if it succeeded. */
    Optional<String> error();

    /** Signals that a token was not signed with any known key, so the issuer may have a new key. */
    default void requestRefresh() {}

    /** Returns a source of the keys in the text of a key set. */
    static KeySource of(String json) {
        try {
            PublicKeys keys = PublicKeys.parse(json);
            return new Fixed(keys, keys.byText().isEmpty() ? Optional.of(NO_KEYS) : Optional.empty());
        } catch (IllegalArgumentException e) {
            return new Fixed(null, Optional.of(e.getMessage()));
        }
    }

    String NO_KEYS = "the key set has no valid public signing key";

    /** Keys that are part of the policy document. */
    record Fixed(PublicKeys keys, Optional<String> error) implements KeySource {}
}
