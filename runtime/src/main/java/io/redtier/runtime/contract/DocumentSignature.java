package io.redtier.runtime.contract;

import io.redtier.runtime.document.PolicyDocuments;
import io.redtier.runtime.document.Workload;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.HexFormat;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * Signs and verifies policy documents in Redis, where others than the operator may write, too. The signature is the
 * first field of the JSON, {@code {"signature":"<64 hexadecimal digits>",...}}, which libraries that know nothing of it
 * ignore: HMAC-SHA256 over the workload's {@link KeySchema#policyKey}, a line feed, and the JSON without this field,
 * byte by byte. Pure functions.
 */
public final class DocumentSignature {
    /** The entry of a workload's binding Secret that holds the key. */
    public static final String KEY_ENTRY = "document-signing-key";

    private static final String ALGORITHM = "HmacSHA256";
    private static final byte[] START = bytes("{\"signature\":\"");
    private static final byte[] END = bytes("\",");
    private static final int DIGITS = 64;

    private DocumentSignature() {}

    /**
     * The document with its signature.
     *
     * @param json as {@link PolicyDocuments#write} gives it
     * @param key  not empty
     */
    public static byte[] sign(byte[] json, Workload workload, String key) {
        byte[] signed = new byte[START.length + DIGITS + END.length + json.length - 1];
        System.arraycopy(START, 0, signed, 0, START.length);
        System.arraycopy(signature(json, workload, key), 0, signed, START.length, DIGITS);
        System.arraycopy(END, 0, signed, START.length + DIGITS, END.length);
        System.arraycopy(json, 1, signed, START.length + DIGITS + END.length, json.length - 1);
        return signed;
    }

    /** Removes the signature, valid or not; returns an unsigned document unchanged. */
    public static byte[] remove(byte[] stored) {
        if (!isSigned(stored)) {
            return stored;
        }
        int rest = START.length + DIGITS + END.length;
        byte[] json = new byte[stored.length - rest + 1];
        json[0] = '{';
        System.arraycopy(stored, rest, json, 1, json.length - 1);
        return json;
    }

    /** Whether what is stored was signed for this workload with this key. */
    public static boolean isGenuine(byte[] stored, Workload workload, String key) {
        return !key.isEmpty()
                && isSigned(stored)
                && MessageDigest.isEqual(
                        signature(remove(stored), workload, key),
                        Arrays.copyOfRange(stored, START.length, START.length + DIGITS));
    }

    private static boolean isSigned(byte[] stored) {
        int end = START.length + DIGITS;
        return stored.length > end + END.length
                && Arrays.equals(stored, 0, START.length, START, 0, START.length)
                && Arrays.equals(stored, end, end + END.length, END, 0, END.length);
    }

    private static byte[] signature(byte[] json, Workload workload, String key) {
        try {
            Mac mac = Mac.getInstance(ALGORITHM);
            mac.init(new SecretKeySpec(key.getBytes(StandardCharsets.UTF_8), ALGORITHM));
            mac.update(bytes(KeySchema.policyKey(workload) + "\n"));
            return bytes(HexFormat.of().formatHex(mac.doFinal(json)));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this Java runtime does not provide " + ALGORITHM, e);
        }
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
