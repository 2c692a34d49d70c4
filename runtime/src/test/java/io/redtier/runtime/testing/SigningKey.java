package io.redtier.runtime.testing;

import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.security.interfaces.ECPublicKey;
import java.security.interfaces.RSAPublicKey;
import java.util.Arrays;
import java.util.Base64;

/** Signs tokens with the JDK alone, so that the tests do not share code with the library that verifies them. */
public record SigningKey(String id, String algorithm, KeyPair pair) {

    /** @param algorithm RS256, ES256 or EdDSA */
    public static SigningKey generate(String id, String algorithm) {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance(
                    algorithm.equals("RS256") ? "RSA" : algorithm.equals("ES256") ? "EC" : "Ed25519");
            generator.initialize(algorithm.equals("RS256") ? 2048 : algorithm.equals("ES256") ? 256 : 255);
            return new SigningKey(id, algorithm, generator.generateKeyPair());
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Returns a token with a JSON payload, in which ' stands for ". */
    public String sign(String payload) {
        return sign("{'alg': '" + algorithm + "', 'kid': '" + id + "'}", payload);
    }

    public String sign(String header, String payload) {
        String content = encode(header) + "." + encode(payload);
        try {
            Signature signature = Signature.getInstance(
                    algorithm.equals("RS256")
                            ? "SHA256withRSA"
                            : algorithm.equals("ES256") ? "SHA256withECDSAinP1363Format" : "Ed25519");
            signature.initSign(pair.getPrivate());
            signature.update(content.getBytes(StandardCharsets.US_ASCII));
            return content + "." + encode(signature.sign());
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Returns the public key as a JSON Web Key. */
    public String jwk() {
        String members;
        if (pair.getPublic() instanceof RSAPublicKey rsa) {
            members = "'kty': 'RSA', 'e': 'AQAB', 'n': '" + encode(rsa.getModulus(), 256) + "'";
        } else if (pair.getPublic() instanceof ECPublicKey ec) {
            members = "'kty': 'EC', 'crv': 'P-256', 'x': '" + encode(ec.getW().getAffineX(), 32) + "', 'y': '"
                    + encode(ec.getW().getAffineY(), 32) + "'";
        } else {
            members = "'kty': 'OKP', 'crv': 'Ed25519', 'x': '"
                    + encode(new BigInteger(1, pair.getPublic().getEncoded()), 32) + "'";
        }
        return ("{'kid': '" + id + "', " + members + "}").replace('\'', '"');
    }

    /** Returns JSON, in which ' stands for ", as a part of a token. */
    public static String encode(String json) {
        return encode(json.replace('\'', '"').getBytes(StandardCharsets.UTF_8));
    }

    /** Encodes the lowest bytes of a number. */
    private static String encode(BigInteger number, int length) {
        byte[] bytes = number.setBit(8 * length).toByteArray();
        return encode(Arrays.copyOfRange(bytes, bytes.length - length, bytes.length));
    }

    public static String encode(byte[] bytes) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }
}
