package io.redtier.runtime.redis.data;

import io.redtier.runtime.Listening;
import io.redtier.runtime.RedisData;
import io.redtier.runtime.RedisUnavailableException;
import io.redtier.runtime.context.AppContext;
import io.redtier.runtime.mask.Masks;
import io.redtier.runtime.redis.RedisConnection;
import io.redtier.runtime.redis.RedisConnection.Repeat;
import io.redtier.runtime.redis.ScriptBatch;
import io.redtier.runtime.redis.health.Failure;
import io.redtier.runtime.redis.pubsub.Subscription;
import io.redtier.runtime.redis.pubsub.Subscription.Topic;
import io.redtier.runtime.redis.script.Script;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import redis.clients.jedis.CommandObject;
import redis.clients.jedis.CommandObjects;
import redis.clients.jedis.RedisProtocol;
import redis.clients.jedis.UnifiedJedis;

/**
 * Gives access to data structures on the connection and under the key prefix of the current policy document.
 * Thread-safe.
 */
public final class PrefixedData implements RedisData {
    private static final int MAX_NAME_LENGTH = 1024;
    private static final int CALLS_AT_ONCE = 1000;
    private static final CommandObjects COMMANDS = new CommandObjects(RedisProtocol.RESP2);
    private static final Script ADD_EXISTING = Script.load("sorted_set_add_existing");

    private final Supplier<Place> places;
    private final Set<AutoCloseable> listeners;
    private final AppContext app;

    /**
     * @param places    gives the current location at each call; may throw
     * @param listeners gets the subscriptions, which are closed with the library
     */
    public PrefixedData(Supplier<Place> places, Set<AutoCloseable> listeners, AppContext app) {
        this.app = app;
        this.places = places;
        this.listeners = listeners;
    }

    /**
     * Location of the data.
     *
     * @param redis     the connection
     * @param keyPrefix put before every name
     */
    public record Place(RedisConnection redis, String keyPrefix) {}

    @Override
    public SortedSet sortedSet(String name) {
        return new JedisStructures.JedisSortedSet(key(name));
    }

    @Override
    public long addToExisting(Collection<String> names, String member, double score, long keep) {
        names.forEach(PrefixedData::check);
        Place place = places.get();
        List<byte[]> arguments = List.of(utf8(member), utf8(score), utf8(atLeastOne("keep", keep)));
        List<ScriptBatch.Call> calls = names.stream()
                .map(name -> new ScriptBatch.Call(List.of(place.keyPrefix() + name), arguments))
                .toList();
        long added = 0;
        for (int from = 0; from < calls.size(); from += CALLS_AT_ONCE) {
            List<ScriptBatch.Call> some = calls.subList(from, Math.min(from + CALLS_AT_ONCE, calls.size()));
            added +=
                    translateErrors(
                                    "one of the keys holds",
                                    () -> ScriptBatch.run(place.redis(), ADD_EXISTING, some, Repeat.PATIENT))
                            .stream()
                            .mapToLong(reply -> (Long) reply)
                            .sum();
        }
        return added;
    }

    private static byte[] utf8(Object value) {
        return value.toString().getBytes(StandardCharsets.UTF_8);
    }

    @Override
    public Bitmap bitmap(String name) {
        return new JedisStructures.JedisBitmap(key(name));
    }

    @Override
    public HyperLogLog hyperLogLog(String name) {
        return new JedisStructures.JedisHyperLogLog(key(name));
    }

    @Override
    public RedisList list(String name) {
        return new JedisStructures.JedisList(key(name));
    }

    @Override
    public Counter counter(String name) {
        return new JedisStructures.JedisCounter(key(name));
    }

    @Override
    public Counters counters(String name) {
        return new JedisStructures.JedisCounters(key(name));
    }

    @Override
    public Channel channel(String name) {
        return new PrefixedChannel(key(name), listeners, app);
    }

    @Override
    public boolean delete(String name) {
        // A repeated call would find nothing to delete.
        return key(name).once(CommandObjects::del) > 0;
    }

    @Override
    public boolean expire(String name, Duration after) {
        long millis = atLeastOne("the expiry in ms", after.toMillis());
        return key(name).call(Repeat.PATIENT, (redis, key) -> redis.pexpire(key, millis)) > 0;
    }

    @Override
    public Optional<Duration> timeToLive(String name) {
        long millis = key(name).call(Repeat.PATIENT_READ, UnifiedJedis::pttl);
        return millis < 0 ? Optional.empty() : Optional.of(Duration.ofMillis(millis));
    }

    /** Makes a call, and says so if it met data of another kind. */
    private static <T> T translateErrors(String who, Supplier<T> call) {
        try {
            return call.get();
        } catch (RedisUnavailableException e) {
            String reply = Failure.of(e).reply();
            if (reply.contains("WRONGTYPE") || reply.contains("not an integer")) {
                throw new IllegalStateException(
                        Masks.text(who) + " another data type; use another name, or delete the key", e);
            }
            throw e;
        }
    }

    static long atLeastOne(String what, long number) {
        return atLeast(1, what, number);
    }

    static long atLeast(long least, String what, long number) {
        if (number < least) {
            throw new IllegalArgumentException(what + " is " + number + "; use " + least + " or more");
        }
        return number;
    }

    private Key key(String name) {
        check(name);
        return new Key(places, name);
    }

    private static void check(String name) {
        if (name == null || name.isEmpty() || name.length() > MAX_NAME_LENGTH) {
            throw new IllegalArgumentException(
                    name == null || name.isEmpty()
                            ? "the name is empty; use 1 to " + MAX_NAME_LENGTH + " characters"
                            : "the name has " + name.length() + " characters; use at most " + MAX_NAME_LENGTH);
        }
    }

    /** Runs commands on the key of a name. */
    record Key(Supplier<Place> places, String name) {
        <T> T call(Repeat repeat, BiFunction<UnifiedJedis, String, T> command) {
            return at((redis, key) -> redis.call(key, client -> command.apply(client, key), repeat));
        }

        /** Runs a command that is not idempotent. */
        <T> T once(BiFunction<CommandObjects, String, CommandObject<T>> command) {
            return at((redis, key) -> redis.execute(key, command.apply(COMMANDS, key), Repeat.PATIENT_ONCE));
        }

        /** Runs a script that must not be repeated. */
        Object eval(Script script, List<byte[]> arguments) {
            return at((redis, key) -> redis.eval(script, List.of(key), arguments, Repeat.PATIENT_ONCE));
        }

        /** The same with another name, which must be in the same slot. */
        Object eval(Script script, String other, List<byte[]> arguments) {
            check(other);
            if (other.equals(name)) {
                throw new IllegalArgumentException("both names are \"" + other + "\"; use two different names");
            }
            return at((redis, key) -> {
                String second = places.get().keyPrefix() + other;
                if (redis.slot(key) != redis.slot(second)) {
                    throw new IllegalArgumentException("\"" + name + "\" and \"" + other
                            + "\" are in different slots of the Redis Cluster; put the"
                            + " same hash tag in both names, such as {points}");
                }
                return redis.eval(script, List.of(key, second), arguments, Repeat.PATIENT_ONCE);
            });
        }

        Topic topic() {
            Place place = places.get();
            return new Topic(place.redis(), place.keyPrefix() + name);
        }

        private <T> T at(BiFunction<RedisConnection, String, T> action) {
            Place place = places.get();
            String key = place.keyPrefix() + name;
            return translateErrors("the key " + key + " holds", () -> action.apply(place.redis(), key));
        }
    }

    /** @param listeners gets the subscriptions, which are closed with the library */
    private record PrefixedChannel(Key key, Set<AutoCloseable> listeners, AppContext app) implements Channel {
        @Override
        public long publish(String message) {
            if (message == null) {
                throw new IllegalArgumentException("the message for " + key.name() + " must not be null");
            }
            return key.once((redis, channel) -> redis.publish(channel, message));
        }

        @Override
        public Listening subscribe(ChannelListener listener) {
            if (listener == null) {
                throw new IllegalArgumentException("the listener of " + key.name() + " must not be null");
            }
            Subscription subscription = Subscription.start(
                    "redtier-channel-" + Masks.text(key.name()), key::topic, new Subscription.Listener() {
                        private boolean before;

                        @Override
                        public void subscribed() {
                            boolean again = before;
                            before = true;
                            app.runIsolated(() -> listener.subscribed(again));
                        }

                        @Override
                        public void message(String text) {
                            app.runIsolated(() -> listener.message(text));
                        }
                    });
            return subscription.closedWith(listeners);
        }
    }
}
