package io.redtier.runtime.cache;

import io.redtier.runtime.cache.near.NearCache;
import io.redtier.runtime.contract.KeySchema;
import io.redtier.runtime.policy.PolicyStore;
import io.redtier.runtime.redis.RedisConnection;
import io.redtier.runtime.redis.pubsub.Subscription;
import io.redtier.runtime.tag.TagLog;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Listens for invalidations by other processes and applies them to the near caches of one key prefix. Resubscribes
 * whenever the subscription ends. Holds one connection. Thread-safe.
 */
public final class InvalidationListener implements Subscription.Listener, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(InvalidationListener.class);
    private static final char KEY = ':';
    private static final char GENERATION = '!';

    private final PolicyStore policies;
    private final String cluster;
    private final String channel;
    private final Map<Member, Boolean> members = new ConcurrentHashMap<>();
    private final Subscription subscription;
    private volatile boolean subscribed;

    InvalidationListener(PolicyStore policies, String cluster, String keyPrefix) {
        this.policies = policies;
        this.cluster = cluster;
        this.channel = KeySchema.nearChannel(keyPrefix);
        this.subscription = Subscription.start("redtier-near-" + channel, this::topic, this);
    }

    /**
     * A cache whose near cache is kept up to date.
     *
     * @param tagLog null if the cache has no tags
     */
    record Member(String cache, NearCache<?> near, Generations generations, TagLog tagLog) {}

    /** Message that invalidates one key. */
    static String keyMessage(String cache, String key) {
        return cache + KEY + KeySchema.text(key);
    }

    /** Start of the message that invalidates a whole cache; the new generation follows. */
    public static String generationMessage(String cache) {
        return cache + GENERATION;
    }

    synchronized void join(Member member) {
        members.put(member, true);
        if (subscribed) {
            enable(member);
        }
    }

    synchronized void leave(Member member) {
        members.remove(member);
        member.near().disable();
    }

    private Subscription.Topic topic() {
        RedisConnection redis = policies.current().redis(cluster);
        return redis == null || members.isEmpty() ? null : new Subscription.Topic(redis, channel);
    }

    /** Resubscribes, because the near caches may have missed an invalidation. */
    @Override
    public void failed(String name, RuntimeException e) {
        throw e;
    }

    @Override
    public synchronized void subscribed() {
        subscribed = true;
        members.keySet().forEach(InvalidationListener::enable);
    }

    /** Refreshes the generation first: a change of it may have been missed while disconnected. */
    private static void enable(Member member) {
        member.generations().expire();
        if (member.tagLog() != null) {
            member.tagLog().expire();
        }
        member.near().enable();
    }

    @Override
    public synchronized void disconnected() {
        subscribed = false;
        members.keySet().forEach(member -> member.near().disable());
    }

    @Override
    public void message(String message) {
        int end = 0;
        while (end < message.length() && message.charAt(end) != KEY && message.charAt(end) != GENERATION) {
            end++;
        }
        if (end == message.length()) {
            LOG.warn("ignoring an unknown message on {}", channel);
            return;
        }
        String cache = message.substring(0, end);
        String rest = message.substring(end + 1);
        if (cache.equals(TagLog.MESSAGE)) {
            members.keySet().stream()
                    .map(Member::tagLog)
                    .filter(Objects::nonNull)
                    .distinct()
                    .forEach(log -> log.onMessage(rest));
            return;
        }
        if (message.charAt(end) == KEY) {
            invalidate(cache, KeySchema.keyOf(rest));
            return;
        }
        for (Member member : members.keySet()) {
            if (member.cache().equals(cache)) {
                member.generations().announced(rest);
            }
        }
    }

    /** In all near caches of this process. */
    void invalidate(String cache, String key) {
        for (Member member : members.keySet()) {
            if (member.cache().equals(cache)) {
                member.near().invalidate(key);
            }
        }
    }

    @Override
    public void close() {
        subscription.close();
    }
}
