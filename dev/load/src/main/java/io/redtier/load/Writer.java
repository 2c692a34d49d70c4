package io.redtier.load;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import redis.clients.jedis.UnifiedJedis;
import redis.clients.jedis.exceptions.JedisException;

/**
 * Writes one key after the other, each once and with a value of its own, and remembers what was acknowledged. A write that fails
 * is tried again on new connections; only one that fails for as long as {@link #RETRY} is an error, as the caller of such a
 * client would see it. One thread writes; the counts may be read by others.
 */
public final class Writer {

    /** How long a write is tried again, unless the caller gives a {@link Retry}. */
    public static final Duration RETRY = Duration.ofSeconds(10);

    static final Retry DEFAULT_RETRY = Retry.within(RETRY, Duration.ofMillis(100));

    /** Leaves a small machine to those whom the load is for. */
    private static final Duration PACE = Duration.ofMillis(1);

    private final Supplier<Session> sessions;
    private final String prefix;
    private final boolean confirm;
    private final Retry retry;
    private final List<String> acknowledged = new ArrayList<>();
    private final Set<String> confirmed = ConcurrentHashMap.newKeySet();
    private final AtomicInteger count = new AtomicInteger();
    private final AtomicInteger failures = new AtomicInteger();
    private final List<String> errors = new CopyOnWriteArrayList<>();
    private int nextKey;
    private long lastAcknowledged;
    private long pauseNanos;
    private Session session;

    /**
     * @param prefix of all keys; no other writer may have it
     * @param confirm whether every write waits for a replica (WAIT 1)
     */
    public Writer(Target target, String prefix, boolean confirm) {
        this(() -> target, prefix, confirm);
    }

    /** @param target asked for each connection, as by a client that reads its login from files */
    Writer(Supplier<Target> target, String prefix, boolean confirm) {
        this(() -> Session.open(target.get()), prefix, confirm, DEFAULT_RETRY);
    }

    private Writer(Supplier<Session> sessions, String prefix, boolean confirm, Retry retry) {
        this.sessions = sessions;
        this.prefix = prefix;
        this.confirm = confirm;
        this.retry = retry;
    }

    /**
     * Returns a writer with the caller's own client and retries.
     *
     * @param client opens a new client: at first, after a failure if {@code retry} says so, and to read back
     */
    public static Writer through(Supplier<UnifiedJedis> client, String prefix, boolean confirm, Retry retry) {
        return new Writer(() -> new ClientSession(client.get()), prefix, confirm, retry);
    }

    /** Writes until {@code done}. A later call continues with new keys. */
    public void writeUntil(BooleanSupplier done) {
        lastAcknowledged = System.nanoTime();
        try {
            while (!done.getAsBoolean()) {
                write(prefix + nextKey++, done);
                LockSupport.parkNanos(PACE.toNanos());
            }
        } finally {
            closeSession();
        }
    }

    private void write(String key, BooleanSupplier done) {
        long begin = System.nanoTime();
        for (int attempts = 1; ; attempts++) {
            try {
                tryWrite(key);
                break;
            } catch (JedisException e) {
                failures.incrementAndGet();
                if (retry.reconnects()) {
                    closeSession();
                }
                Optional<Duration> pause = retry.pauseAfter(e, attempts, Duration.ofNanos(System.nanoTime() - begin));
                if (pause.isEmpty()) {
                    errors.add(Instant.now() + " " + key + ": " + e);
                    return;
                }
                if (done.getAsBoolean()) {
                    return;
                }
                LockSupport.parkNanos(pause.get().toNanos());
            }
        }
        long now = System.nanoTime();
        pauseNanos = Math.max(pauseNanos, now - lastAcknowledged);
        lastAcknowledged = now;
    }

    private void tryWrite(String key) {
        if (session == null) {
            session = sessions.get();
        }
        if (!confirm) {
            session.set(key, value(key));
        } else if (session.setConfirmed(key, value(key))) {
            confirmed.add(key);
        }
        acknowledged.add(key);
        count.incrementAndGet();
    }

    private void closeSession() {
        if (session != null) {
            session.close();
            session = null;
        }
    }

    /** {@return how many writes were acknowledged so far} */
    public int count() {
        return count.get();
    }

    /** {@return how many writes a replica has confirmed so far} */
    public int confirmedCount() {
        return confirmed.size();
    }

    /** {@return the time, the key and the last failure of each error so far} */
    public List<String> errors() {
        return List.copyOf(errors);
    }

    /**
     * Reads everything back, through a connection of its own. To be called when the writing has ended.
     *
     * @throws JedisException when somebody does not answer, which says nothing of what is lost
     */
    public Tally readBack() {
        try (Session reader = sessions.get()) {
            return tally(missing(reader, acknowledged));
        }
    }

    /**
     * The same where {@code stranger} may have been given an address of the target while this wrote. Without passwords no client
     * notices that; what it has written there is not lost.
     */
    public Tally readBack(Target stranger) {
        try (Session reader = sessions.get();
                Session other = Session.open(stranger)) {
            return tally(missing(other, missing(reader, acknowledged)));
        }
    }

    private static List<String> missing(Session reader, List<String> keys) {
        return keys.stream().filter(key -> !value(key).equals(reader.get(key))).toList();
    }

    private Tally tally(List<String> lost) {
        return new Tally(
                acknowledged.size(),
                lost,
                confirmed.size(),
                lost.stream().filter(confirmed::contains).toList(),
                failures.get(),
                errors.size(),
                Duration.ofNanos(pauseNanos));
    }

    private static String value(String key) {
        return "value-of-" + key;
    }
}
