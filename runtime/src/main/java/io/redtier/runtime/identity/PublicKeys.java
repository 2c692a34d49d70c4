package io.redtier.runtime.identity;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jose4j.jwk.JsonWebKey;
import org.jose4j.jwk.JsonWebKeySet;
import org.jose4j.jwk.PublicJsonWebKey;
import org.jose4j.jwk.Use;
import org.jose4j.jws.JsonWebSignature;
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
     * How a token names its key. Each component is null if the token lacks it.
     *
     * @param id     {@code kid}
     * @param sha1   {@code x5t}
     * @param sha256 {@code x5t#S256}
     */
    record Reference(String id, String sha1, String sha256) {
        static Reference of(JsonWebSignature token) {
            return new Reference(
                    token.getKeyIdHeaderValue(),
                    token.getX509CertSha1ThumbprintHeaderValue(),
                    token.getX509CertSha256ThumbprintHeaderValue());
        }

        /** A key without a thumbprint gets the thumbprint of its certificate, and some issuers publish it as the ID. */
        boolean names(PublicJsonWebKey key) {
            return id != null && id.equals(key.getKeyId())
                    || sha1 != null
                            && (sha1.equals(key.getX509CertificateSha1Thumbprint(true)) || sha1.equals(key.getKeyId()))
                    || sha256 != null && sha256.equals(key.getX509CertificateSha256Thumbprint(true));
        }
    }

    /** Returns the keys that may have signed a token, beginning with the keys that the token names. */
    List<Map.Entry<String, PublicJsonWebKey>> candidates(Reference reference, String keyType, String algorithm) {
        return byText.entrySet().stream()
                .filter(entry -> {
                    PublicJsonWebKey key = entry.getValue();
                    return (reference.id() == null || key.getKeyId() == null || reference.names(key))
                            && keyType.equals(key.getKeyType())
                            && (key.getAlgorithm() == null || algorithm.equals(key.getAlgorithm()));
                })
                .sorted(Comparator.comparing(entry -> !reference.names(entry.getValue())))
                .limit(MAX_CANDIDATES)
                .toList();
    }
}
