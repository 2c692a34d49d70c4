package io.redtier.runtime.policy;

import io.redtier.runtime.RedisUnavailableException;
import io.redtier.runtime.document.LimitEntry;
import io.redtier.runtime.redis.RedisConnection.Repeat;
import io.redtier.runtime.redis.script.Script;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * Issues and redeems the tokens with which {@code kubectl redtier gateway --verify} identifies its requests to the rate limit
 * service. A token is {@code <Unix time>.<ID>.<HMAC-SHA256>}, signed with the key of the service's binding Secret. Stateless.
 */
public final class ProbeTokens {
    /** The query parameter that carries a token. Gateways pass the query on without being configured for it. */
    public static final String PARAMETER = "redtier-probe";

    /** How far a token's time may be from the service's clock. */
    public static final Duration VALIDITY = Duration.ofMinutes(2);

    private static final Pattern TOKEN = Pattern.compile("((\\d{1,12})\\.([0-9a-f]{32}))\\.([0-9a-f]{64})");
    private static final Script MARK = Script.load("memory", "probe");
    private static final SecureRandom RANDOM = new SecureRandom();
    private static final String ALGORITHM = "HmacSHA256";
    private static final int ID_BYTES = 16;

    private ProbeTokens() {}

    /** Returns a new token. */
    public static String issue(String key, Instant now) {
        byte[] id = new byte[ID_BYTES];
        RANDOM.nextBytes(id);
        String signed = now.getEpochSecond() + "." + HexFormat.of().formatHex(id);
        return signed + "." + signature(signed, key);
    }

    /** Returns the token in a request's path and query, or null if there is no well-formed one. */
    public static String find(String target) {
        int start = target.indexOf(PARAMETER);
        if (start < 0 || !target.startsWith("=", start + PARAMETER.length())) {
            return null;
        }
        Matcher token = TOKEN.matcher(target).region(start + PARAMETER.length() + 1, target.length());
        return token.lookingAt() ? token.group() : null;
    }

    /** Returns whether a token is genuine, current and unused, and marks it as used. Returns false without Redis. */
    public static boolean redeem(PolicyStore policies, String token, Instant now) {
        Matcher parts = TOKEN.matcher(token);
        String key = policies.signingKey().orElse("");
        ActivePolicy active = policies.current();
        if (key.isEmpty()
                || active.limits().isEmpty()
                || !parts.matches()
                || Math.abs(now.getEpochSecond() - Long.parseLong(parts.group(2))) > VALIDITY.toSeconds()
                || !MessageDigest.isEqual(bytes(signature(parts.group(1), key)), bytes(parts.group(4)))) {
            return false;
        }
        // The service's Redis user can write only below the key prefixes of limits.
        LimitEntry limit = active.limits().values().iterator().next();
        String marker = limit.keyPrefix() + "{" + parts.group(3) + "}:probe";
        byte[] lifetime = bytes(Long.toString(VALIDITY.multipliedBy(3).toMillis()));
        try {
            Object first = active.redis(limit.cluster()).eval(MARK, List.of(marker), List.of(lifetime), Repeat.UNSAFE);
            return Long.valueOf(1).equals(first);
        } catch (RedisUnavailableException e) {
            return false;
        }
    }

    /** The prefix keeps the signature from being valid for a policy document. */
    private static String signature(String signed, String key) {
        try {
            Mac mac = Mac.getInstance(ALGORITHM);
            mac.init(new SecretKeySpec(bytes(key), ALGORITHM));
            return HexFormat.of().formatHex(mac.doFinal(bytes(PARAMETER + "\n" + signed)));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this Java runtime does not provide " + ALGORITHM, e);
        }
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
