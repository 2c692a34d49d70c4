package io.redtier.runtime.limit;

import io.redtier.runtime.document.LimitEntry;
import io.redtier.runtime.protocol.Sha256;
import java.util.List;
import java.util.regex.Pattern;

/** Hashes the values of secret key parts. The result is part of Redis keys, so it must never change. */
final class SecretValues {
    private static final String PREFIX = "sha256:";
    private static final int BYTES = 16;

    /** Matches a hashed key part, or the hash of a subject that was too long. */
    private static final Pattern HASHED = Pattern.compile("sha256[:=][0-9a-f]{32}");

    private SecretValues() {}

    /** Returns whether a limit has a secret key part. */
    static boolean isSecret(LimitEntry limit) {
        for (LimitEntry.KeyPart part : limit.key()) {
            if (part.secret()) {
                return true;
            }
        }
        return false;
    }

    /** Returns whether a subject is one that a limit with a secret key part has produced. */
    static boolean isHashed(String subject) {
        return HASHED.matcher(subject).find()
                || subject.contains(LimitKey.ANONYMOUS)
                || List.of(subject.split("\\|", -1)).contains(LimitKey.ABSENT);
    }

    /** Returns {@code sha256:} followed by the first 32 hexadecimal digits of the value's SHA-256. */
    static String hash(String value) {
        return PREFIX + Sha256.hex(value, BYTES);
    }
}
