package io.redtier.runtime.identity;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.redtier.runtime.protocol.Sha256;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * Caches valid tokens by their SHA-256, up to a number of bytes. Invalid tokens are never stored, so clients without a
 * valid token cannot evict those of others. Thread-safe.
 */
final class VerifiedTokens {
    // Estimated heap sizes.
    private static final int ENTRY_BYTES = 240;
    private static final int CLAIM_BYTES = 40;
    private static final int VALUE_BYTES = 48;

    private static final long MAX_BYTES = 64L << 20;

    /** A token as one verifier sees it: another verifier has other issuers, audiences or claims. */
    record Key(long verifier, long hash0, long hash1, long hash2, long hash3) {
        static Key of(long verifier, String token) {
            ByteBuffer hash = ByteBuffer.wrap(Sha256.of(token));
            return new Key(verifier, hash.getLong(), hash.getLong(), hash.getLong(), hash.getLong());
        }
    }

    private final Cache<Key, Verification> cache;

    VerifiedTokens(long bytes) {
        cache = Caffeine.newBuilder()
                .maximumWeight(bytes)
                .weigher((Key key, Verification verification) -> weight(verification))
                // Evicts on the calling thread, so that eviction cannot fall behind.
                .executor(Runnable::run)
                .build();
    }

    /** Returns a sixteenth of the heap, at most 64 MiB. */
    static long defaultBytes() {
        return Math.min(Runtime.getRuntime().maxMemory() / 16, MAX_BYTES);
    }

    /** Returns the identity of a cached token that is still valid, or null. */
    Identity get(Key key, long now) {
        Verification cached = cache.getIfPresent(key);
        if (cached == null) {
            return null;
        }
        if (cached.holdsAt(now)) {
            return cached.identity();
        }
        cache.invalidate(key);
        return null;
    }

    void put(Key key, Verification verification) {
        if (verification.identity().isVerified()) {
            cache.put(key, verification);
        }
    }

    long size() {
        return cache.estimatedSize();
    }

    private static int weight(Verification verification) {
        int bytes = ENTRY_BYTES;
        for (List<String> values : verification.identity().claims().values()) {
            bytes += CLAIM_BYTES;
            for (String value : values) {
                bytes += VALUE_BYTES + 2 * value.length();
            }
        }
        return bytes;
    }
}
