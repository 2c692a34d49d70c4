package io.redtier.crds.rediscluster;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.Locale;

/** What Redis does when it reaches its memory limit; Redis' own words (`maxmemory-policy`). */
public enum EvictionPolicy {
    /** Refuse writes; the only safe choice for locks. */
    @JsonProperty("noeviction")
    NOEVICTION,
    /** Evict the least recently used key. */
    @JsonProperty("allkeys-lru")
    ALLKEYS_LRU,
    /** Evict the least frequently used key. */
    @JsonProperty("allkeys-lfu")
    ALLKEYS_LFU,
    /** Evict a random key. */
    @JsonProperty("allkeys-random")
    ALLKEYS_RANDOM,
    /** Evict the least recently used key that has a ttl. */
    @JsonProperty("volatile-lru")
    VOLATILE_LRU,
    /** Evict the least frequently used key that has a ttl. */
    @JsonProperty("volatile-lfu")
    VOLATILE_LFU,
    /** Evict a random key that has a ttl. */
    @JsonProperty("volatile-random")
    VOLATILE_RANDOM,
    /** Evict the key with the shortest remaining ttl. */
    @JsonProperty("volatile-ttl")
    VOLATILE_TTL;

    /** Returns the policy that a spec names, or else the default for its persistence. */
    public static EvictionPolicy of(RedisClusterSpec spec) {
        if (spec.getMemory() != null && spec.getMemory().getPolicy() != null) {
            return spec.getMemory().getPolicy();
        }
        return spec.getPersistence() != null && spec.getPersistence().getMode() == PersistenceMode.AppendOnly
                ? NOEVICTION
                : ALLKEYS_LRU;
    }

    /** Returns the value of {@code maxmemory-policy}. */
    public String directiveValue() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
