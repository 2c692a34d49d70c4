package io.redtier.runtime.tls;

import java.io.ByteArrayOutputStream;
import java.security.PublicKey;
import java.util.Arrays;

/** Converts keys in PKCS#1 and SEC 1, which cert-manager writes by default, to PKCS#8, the only format that Java reads. Pure. */
final class Pkcs8 {

    private static final byte SEQUENCE = 0x30;
    private static final byte OCTET_STRING = 0x04;
    private static final byte[] VERSION_0 = {0x02, 0x01, 0x00};
    private static final int LONG_FORM = 0x80;

    private Pkcs8() {}

    /** Returns the DER of a PrivateKeyInfo with {@code key} and the algorithm of its public key. */
    static byte[] wrap(byte[] key, PublicKey publicKey) {
        ByteArrayOutputStream fields = new ByteArrayOutputStream();
        fields.writeBytes(VERSION_0);
        fields.writeBytes(algorithm(publicKey.getEncoded()));
        fields.writeBytes(element(OCTET_STRING, key));
        return element(SEQUENCE, fields.toByteArray());
    }

    /** Returns the first field of a SubjectPublicKeyInfo. For RSA and named curves its length takes one byte. */
    private static byte[] algorithm(byte[] info) {
        int start = 2 + ((info[1] & LONG_FORM) == 0 ? 0 : info[1] & ~LONG_FORM & 0xff);
        return Arrays.copyOfRange(info, start, start + 2 + (info[start + 1] & 0xff));
    }

    private static byte[] element(byte tag, byte[] content) {
        ByteArrayOutputStream der = new ByteArrayOutputStream();
        der.write(tag);
        if (content.length < LONG_FORM) {
            der.write(content.length);
        } else {
            int bytes = (Integer.SIZE - Integer.numberOfLeadingZeros(content.length) + 7) / 8;
            der.write(LONG_FORM | bytes);
            for (int index = bytes - 1; index >= 0; index--) {
                der.write(content.length >> (8 * index));
            }
        }
        der.writeBytes(content);
        return der.toByteArray();
    }
}
