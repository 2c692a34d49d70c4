package io.redtier.runtime.objects;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** Signs entries that name classes with HMAC-SHA256. The secret may be mounted or replaced at any time. Thread-safe. */
final class EntrySigner {
    static final int LENGTH = 16;

    private static final String ALGORITHM = "HmacSHA256";
    /** Keeps these signatures apart from those of policy documents, which use the same secret. */
    private static final String PURPOSE = "redtier cache entry\n";

    private static final long RELOAD_NANOS = TimeUnit.SECONDS.toNanos(2);

    private final Supplier<Optional<String>> secret;
    private volatile Loaded loaded;

    private record Loaded(Key key, long at) {}

    /** One secret, ready for use. */
    record Key(SecretKeySpec spec) {
        /** Returns the signature that ties a body to its cache, key and type. */
        byte[] sign(String cache, byte[] label, byte[] body) {
            try {
                Mac mac = Mac.getInstance(ALGORITHM);
                mac.init(spec);
                mac.update((PURPOSE + cache + '\n').getBytes(StandardCharsets.UTF_8));
                mac.update(
                        ByteBuffer.allocate(Integer.BYTES).putInt(label.length).array());
                mac.update(label);
                return Arrays.copyOf(mac.doFinal(body), LENGTH);
            } catch (GeneralSecurityException e) {
                throw new IllegalStateException("this Java runtime does not provide " + ALGORITHM, e);
            }
        }
    }

    /** @param secret empty if the application has none; an empty string if it has one that cannot be read */
    EntrySigner(Supplier<Optional<String>> secret) {
        this.secret = secret;
    }

    /** Returns the current key; null if the application has none. */
    Key key() {
        Loaded last = loaded;
        long now = System.nanoTime();
        if (last == null || now - last.at() > RELOAD_NANOS) {
            last = new Loaded(secret.get().map(EntrySigner::keyOf).orElse(null), now);
            loaded = last;
        }
        return last.key();
    }

    /** An unreadable secret must not make unsigned entries acceptable, so a random one stands in for it. */
    private static Key keyOf(String secret) {
        String usable = secret.isEmpty() ? UUID.randomUUID().toString() : secret;
        return new Key(new SecretKeySpec(usable.getBytes(StandardCharsets.UTF_8), ALGORITHM));
    }
}
