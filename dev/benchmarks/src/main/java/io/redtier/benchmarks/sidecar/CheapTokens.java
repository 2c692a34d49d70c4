package io.redtier.benchmarks.sidecar;

import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;

/**
 * Signs valid RS256 tokens fast enough to produce a million of them. The 2048-bit modulus is a product of small primes,
 * which makes signing cheap and the key worthless. Verifying costs the same as with a real key. Thread-safe.
 */
final class CheapTokens {
    static final String ISSUER = "https://login.example.com";
    static final String AUDIENCE = "bench";

    private static final BigInteger EXPONENT = BigInteger.valueOf(65_537);
    private static final int BYTES = 256;
    /** The padding and the DigestInfo of SHA-256 from RFC 8017, followed by room for the hash. */
    private static final BigInteger PADDING = new BigInteger(
                    1, HexFormat.of().parseHex("0001" + "ff".repeat(202) + "003031300d060960864801650304020105000420"))
            .shiftLeft(256);

    private static final String HEADER = encode("{\"alg\":\"RS256\",\"typ\":\"JWT\",\"kid\":\"bench\"}");

    private final long[] primes = new long[67];
    private final long[] privateExponents = new long[primes.length];
    private final long[] paddingResidues = new long[primes.length];
    /** Combine the residues by the Chinese remainder theorem. */
    private final BigInteger[] coefficients = new BigInteger[primes.length];

    private final BigInteger modulus;
    private final long expiry = Instant.now().getEpochSecond() + 86_400;

    CheapTokens() {
        // 3 and 66 primes just below 2^31 multiply to 2048 bits.
        primes[0] = 3;
        int found = 1;
        for (long n = Integer.MAX_VALUE; found < primes.length; n--) {
            if (BigInteger.valueOf(n).isProbablePrime(40) && (n - 1) % EXPONENT.longValue() != 0) {
                primes[found++] = n;
            }
        }
        modulus = Arrays.stream(primes).mapToObj(BigInteger::valueOf).reduce(BigInteger.ONE, BigInteger::multiply);
        for (int i = 0; i < primes.length; i++) {
            BigInteger prime = BigInteger.valueOf(primes[i]);
            BigInteger others = modulus.divide(prime);
            privateExponents[i] =
                    EXPONENT.modInverse(prime.subtract(BigInteger.ONE)).longValue();
            paddingResidues[i] = PADDING.mod(prime).longValue();
            coefficients[i] = others.multiply(others.modInverse(prime));
        }
    }

    String keySet() {
        return "{\"keys\":[{\"kty\":\"RSA\",\"kid\":\"bench\",\"e\":\"AQAB\",\"n\":\"" + encode(modulus) + "\"}]}";
    }

    /** Returns a token of about 700 characters. */
    String of(String subject) {
        String content = HEADER + "."
                + encode("{\"iss\":\"" + ISSUER + "\",\"aud\":\"" + AUDIENCE + "\",\"sub\":\"" + subject + "\",\"exp\":"
                        + expiry + ",\"scope\":\"openid profile orders:read orders:write\",\"plan\":\"pro\","
                        + "\"azp\":\"storefront\",\"sid\":\"6f1c2a9e-8d4b-4c7a-b3e5-0a9d8c7b6e5f\"}");
        byte[] hash = sha256(content);
        BigInteger signature = BigInteger.ZERO;
        for (int i = 0; i < primes.length; i++) {
            long message = (paddingResidues[i] + residue(hash, primes[i])) % primes[i];
            signature = signature.add(
                    coefficients[i].multiply(BigInteger.valueOf(power(message, privateExponents[i], primes[i]))));
        }
        return content + "." + encode(signature.mod(modulus));
    }

    private static long residue(byte[] number, long prime) {
        ByteBuffer words = ByteBuffer.wrap(number);
        long residue = 0;
        while (words.hasRemaining()) {
            residue = (residue << Integer.SIZE | Integer.toUnsignedLong(words.getInt())) % prime;
        }
        return residue;
    }

    private static long power(long base, long exponent, long prime) {
        long result = 1;
        long square = base;
        for (long rest = exponent; rest > 0; rest >>= 1) {
            if ((rest & 1) == 1) {
                result = result * square % prime;
            }
            square = square * square % prime;
        }
        return result;
    }

    private static byte[] sha256(String content) {
        try {
            return MessageDigest.getInstance("SHA-256").digest(content.getBytes(StandardCharsets.US_ASCII));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    private static String encode(BigInteger number) {
        byte[] bytes = number.setBit(8 * BYTES).toByteArray();
        return Base64.getUrlEncoder().withoutPadding().encodeToString(Arrays.copyOfRange(bytes, 1, bytes.length));
    }

    private static String encode(String json) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(json.getBytes(StandardCharsets.UTF_8));
    }
}
