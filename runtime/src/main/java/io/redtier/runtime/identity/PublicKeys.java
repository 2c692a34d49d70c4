package io.redtier.runtime.identity;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jose4j.jwk.JsonWebKey;
import org.jose4j.jwk.JsonWebKeySet;
import org.jose4j.jwk.PublicJsonWebKey;
import org.jose4j.jwk.Use;
import org.jose4j.lang.JoseException;

/**
 * The public signing keys of an issuer. Immutable.
 *
 * @param byText the keys by their JSON text, which identifies a key even if its ID is reused
 */
record PublicKeys(Map<String, PublicJsonWebKey> byText) {
    /** Bounds the signature checks that one token without a key ID can cause. */
    private static final int MAX_CANDIDATES = 4;

    /**
     * Reads a JSON Web Key Set. Symmetric keys, encryption keys and keys of unknown types are skipped.
     *
     * @throws IllegalArgumentException if the text is not a key set
     */
    static PublicKeys parse(String json) {
        Map<String, PublicJsonWebKey> keys = new LinkedHashMap<>();
        try {
            for (JsonWebKey key : new JsonWebKeySet(json).getJsonWebKeys()) {
                if (key instanceof PublicJsonWebKey usable
                        && (key.getUse() == null || Use.SIGNATURE.equals(key.getUse()))) {
                    keys.put(key.toJson(JsonWebKey.OutputControlLevel.PUBLIC_ONLY), usable);
                }
            }
        } catch (JoseException | RuntimeException e) {
            // The cause is left out, because it quotes the text.
            throw new IllegalArgumentException("not a JSON Web Key Set");
        }
        return new PublicKeys(keys);
    }

    /**
     * Returns the keys that may have signed a token.
     *
     * @param keyId the token's {@code kid}; null if it has none
     */
    List<Map.Entry<String, PublicJsonWebKey>> candidates(String keyId, String keyType, String algorithm) {
        return byText.entrySet().stream()
                .filter(entry -> {
                    PublicJsonWebKey key = entry.getValue();
                    return (keyId == null || key.getKeyId() == null || keyId.equals(key.getKeyId()))
                            && keyType.equals(key.getKeyType())
                            && (key.getAlgorithm() == null || algorithm.equals(key.getAlgorithm()));
                })
                .limit(MAX_CANDIDATES)
                .toList();
    }
}
