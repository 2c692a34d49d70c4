package io.redtier.runtime.contract;

import io.redtier.runtime.document.Workload;
import io.redtier.runtime.document.values.Names;
import io.redtier.runtime.protocol.Sha256;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The names of keys and channels in Redis. Braces hold the part that decides the slot on a Redis Cluster: all keys of
 * one subject share a slot, those of different subjects spread. Pure functions.
 */
public final class KeySchema {
    /** The number of partitions of a cache's write-behind changes. */
    public static final int WRITE_BEHIND_PARTITIONS = 8;

    private static final Pattern ESCAPED = Pattern.compile("%(25)*7D");

    /** Stands before the number of half a character. Unicode gives it to nobody, so that keys hardly hold it. */
    private static final char HALF = '\uFDD0';

    private static final Pattern HALVES = Pattern.compile(HALF + "(?:" + HALF + "|(d[89a-f][0-9a-f]{2}))");
    private static final int HALF_DIGITS = 8;
    private static final int HALF_RADIX = 16;

    private static final int MAPPED_STEM_LENGTH = 54;
    private static final int MAPPED_HASH_BYTES = 4;

    private KeySchema() {}

    /** Returns whether a policy can declare a cache with this name. */
    public static boolean isCacheName(String name) {
        return Names.NAME.matcher(name).matches();
    }

    /**
     * Returns the name that an application's cache has in policies, keys and metrics. A valid name is unchanged. Any other
     * name becomes its words and a hash: {@code user:settings} becomes {@code user-settings-8d744ba4}.
     */
    public static String cacheName(String name) {
        if (isCacheName(Objects.requireNonNull(name, "name"))) {
            return name;
        }
        String words = name.replaceAll("[^A-Za-z0-9]+", " ").strip();
        String stem =
                words.substring(0, Math.min(words.length(), MAPPED_STEM_LENGTH)).strip();
        String hash = Sha256.hex(name, MAPPED_HASH_BYTES);
        return (stem.isEmpty() ? "cache" : stem.replace(' ', '-')) + "-" + hash;
    }

    /** The key that holds the workload's policy document, {@code redtier:policies:{shop/deployment/catalog}}. */
    public static String policyKey(Workload workload) {
        return "redtier:policies:" + tag(workload);
    }

    /** The channel on which a new document is announced; the message is its generation in decimal digits. */
    public static String policyChannel(Workload workload) {
        return policyKey(workload);
    }

    /** The key of a cached value, {@code <keyPrefix><cache>:{<key>}}. */
    public static String cacheKey(String keyPrefix, String cache, String key) {
        return keyPrefix + cache + ":{" + tag(key) + "}";
    }

    /** The key of the lease to load a cached value. */
    public static String leaseKey(String cacheKey) {
        return cacheKey + ":lease";
    }

    /** The key of a cache's generation, {@code <keyPrefix><cache>:generation}. */
    public static String generationKey(String keyPrefix, String cache) {
        return keyPrefix + cache + ":generation";
    }

    /** The key of a copy of it in the same slot, {@code <keyPrefix>@copy:{<keyPrefix><cache>:generation}}. */
    public static String generationCopyKey(String keyPrefix, String cache) {
        return keyPrefix + "@copy:{" + generationKey(keyPrefix, cache) + "}";
    }

    /** The key of the log of invalidated tags, {@code <keyPrefix>@tags}. */
    public static String tagLogKey(String keyPrefix) {
        return keyPrefix + "@tags";
    }

    /** Who warms a cache up, or that it has been, {@code <keyPrefix><cache>:warm-up}. */
    public static String warmUpKey(String keyPrefix, String cache) {
        return keyPrefix + cache + ":warm-up";
    }

    /** The channel of invalidations for near caches, {@code <keyPrefix>near}. */
    public static String nearChannel(String keyPrefix) {
        return keyPrefix + "near";
    }

    /** The key of a lock, {@code <keyPrefix>lock:<lock>:{<key>}}. */
    public static String lockKey(String keyPrefix, String lock, String key) {
        return keyPrefix + "lock:" + lock + ":{" + tag(key) + "}";
    }

    /**
     * The key of a lock's own fencing counter. It is there where libraries of format 1 have locked, and while the
     * server's clock is behind the tokens.
     */
    public static String fenceKey(String lockKey) {
        return lockKey + ":fence";
    }

    /**
     * The key of the highest fencing token of all locks in a slot, {@code <keyPrefix>lock:{<tag>}:floor1}.
     *
     * @param tag lies in the slot
     */
    public static String fenceFloorKey(String keyPrefix, String tag) {
        return keyPrefix + "lock:{" + tag + "}:floor1";
    }

    /**
     * The key by which a workload tells this Redis from another, whatever its address is,
     * {@code <keyPrefix>{shop/deployment/catalog}:redis-id}.
     */
    public static String redisIdKey(String keyPrefix, Workload workload) {
        return keyPrefix + tag(workload) + ":redis-id";
    }

    /** The channel on which the keys of a lock are announced as they become free, {@code <keyPrefix>lock:<lock>}. */
    public static String lockChannel(String keyPrefix, String lock) {
        return keyPrefix + "lock:" + lock;
    }

    /**
     * The start of all keys of a partition of a cache's changes that are still to be written,
     * {@code <keyPrefix>behind:{<cache>/<partition>}}.
     */
    public static String writeBehindKey(String keyPrefix, String cache, int partition) {
        return keyPrefix + "behind:{" + cache + "/" + partition + "}";
    }

    /** The start of all keys of a queue, and the channel of new jobs, {@code <keyPrefix>queue:{<queue>}}. */
    public static String queueKey(String keyPrefix, String queue) {
        return keyPrefix + "queue:{" + queue + "}";
    }

    /** The prefix of a limit's keys, {@code rl:<namespace>:<policy>:<limit>:}. */
    public static String limitPrefix(String namespace, String policy, String limit) {
        return limitsPrefix(namespace, policy) + limit + ":";
    }

    /** The prefix of the keys of all limits of a policy, {@code rl:<namespace>:<policy>:}. */
    public static String limitsPrefix(String namespace, String policy) {
        return "rl:" + namespace + ":" + policy + ":";
    }

    /**
     * The key of one subject's counter, {@code <limitPrefix>{<subject>}:<way>}.
     *
     * @param way names how it is counted: under another one nothing is counted yet
     */
    public static String limitKey(String limitPrefix, String subject, String way) {
        return limitPrefix + "{" + tag(subject) + "}:" + way;
    }

    /** The sorted set of a workload's live instances, {@code redtier:instances:{shop/deployment/catalog}}. */
    public static String instancesKey(Workload workload) {
        return "redtier:instances:" + tag(workload);
    }

    /** The hash of a workload's reports by instance, {@code redtier:reports:{shop/deployment/catalog}}. */
    public static String reportsKey(Workload workload) {
        return "redtier:reports:" + tag(workload);
    }

    /**
     * A key as what stands between braces. Redis takes all up to the first closing one for the tag, and if that is
     * nothing the whole key, so that the keys of one subject would lie in several slots: a leading one is written as
     * {@code %7D}, and what looks like that gets one more escape.
     */
    private static String tag(String key) {
        String text = text(key);
        if (text.startsWith("}")) {
            return "%7D" + text.substring(1);
        }
        return text.startsWith("%") && ESCAPED.matcher(text).lookingAt() ? "%25" + text.substring(1) : text;
    }

    /**
     * A key as text that UTF-8 can hold. Half a character (a surrogate without the other) has no bytes there and would
     * be written as a question mark, so that different keys became one. {@link #keyOf} is the way back.
     */
    public static String text(String key) {
        int plain = 0;
        while (plain < key.length() && isPlain(key, plain)) {
            plain++;
        }
        if (plain == key.length()) {
            return key;
        }
        StringBuilder text = new StringBuilder(key.length() + HALF_DIGITS).append(key, 0, plain);
        for (int i = plain; i < key.length(); i++) {
            char next = key.charAt(i);
            if (isPlain(key, i)) {
                text.append(next);
            } else {
                text.append(HALF).append(next == HALF ? String.valueOf(HALF) : Integer.toHexString(next));
            }
        }
        return text.toString();
    }

    /** The key that was written as this text. */
    public static String keyOf(String text) {
        if (text.indexOf(HALF) < 0) {
            return text;
        }
        return HALVES.matcher(text)
                .replaceAll(half -> Matcher.quoteReplacement(
                        half.group(1) == null
                                ? String.valueOf(HALF)
                                : String.valueOf((char) Integer.parseInt(half.group(1), HALF_RADIX))));
    }

    private static boolean isPlain(String key, int index) {
        char next = key.charAt(index);
        if (Character.isHighSurrogate(next)) {
            return index + 1 < key.length() && Character.isLowSurrogate(key.charAt(index + 1));
        }
        if (Character.isLowSurrogate(next)) {
            return index > 0 && Character.isHighSurrogate(key.charAt(index - 1));
        }
        return next != HALF;
    }

    private static String tag(Workload workload) {
        return "{" + workload.namespace() + "/" + workload.kind().toLowerCase(Locale.ROOT) + "/" + workload.name()
                + "}";
    }
}
