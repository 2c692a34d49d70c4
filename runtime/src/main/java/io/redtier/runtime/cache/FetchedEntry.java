package io.redtier.runtime.cache;

import io.redtier.runtime.RedisUnavailableException;
import io.redtier.runtime.cache.format.ValueCodec.Decoded;
import io.redtier.runtime.cache.near.NearCache;
import io.redtier.runtime.invalidation.VersionMarker;
import io.redtier.runtime.redis.RedisConnection.Repeat;
import io.redtier.runtime.redis.ScriptBatch;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An entry that was read from Redis, on its way into the near cache.
 *
 * @param mark of the near cache before the read
 */
public record FetchedEntry<T>(String key, CacheStore store, NearCache.Mark mark, Decoded<T> value) {
    private static final Logger LOG = LoggerFactory.getLogger(FetchedEntry.class);

    /**
     * Puts entries into the near cache, none for longer than it lives in Redis. Entries that were stored by a policy
     * without a near cache do not say when they expire: Redis is asked.
     */
    public static <T> void keepNear(CacheSnapshot<T> snapshot, List<FetchedEntry<T>> fetched) {
        NearCache<T> near = snapshot.near();
        if (near == null || fetched.isEmpty()) {
            return;
        }
        List<FetchedEntry<T>> withoutExpiry = new ArrayList<>();
        long now = snapshot.clock().millis();
        for (FetchedEntry<T> entry : fetched) {
            if (VersionMarker.roleOf(entry.value().value()) == VersionMarker.Role.INITIAL) {
                // Each cached path has such a version, so they would take half of the near cache's entries.
                continue;
            }
            long expiresAt = entry.value().metadata().expiresAt();
            if (expiresAt == 0) {
                withoutExpiry.add(entry);
            } else {
                near.put(
                        entry.key(),
                        entry.mark(),
                        entry.value(),
                        Duration.ofMillis(expiresAt - now),
                        snapshot.freshMillis(entry.value().metadata()));
            }
        }
        try {
            List<Object> replies = ScriptBatch.run(
                    snapshot.redis(),
                    CacheStore.EXPLAIN,
                    withoutExpiry.stream()
                            .map(entry -> entry.store().explainCall())
                            .toList(),
                    Repeat.READ);
            for (int i = 0; i < replies.size(); i++) {
                FetchedEntry<T> entry = withoutExpiry.get(i);
                long ttl = (Long) ((List<?>) replies.get(i)).get(0);
                // -1: no expiry.
                near.put(
                        entry.key(),
                        entry.mark(),
                        entry.value(),
                        ttl == -1 ? snapshot.policy().ttl() : Duration.ofMillis(ttl));
            }
        } catch (RedisUnavailableException e) {
            LOG.debug(
                    "cache \"{}\" could not read the TTL of some values, so"
                            + " it does not keep them in the near cache",
                    snapshot.name(),
                    e);
        }
    }
}
