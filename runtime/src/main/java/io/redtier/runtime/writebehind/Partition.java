package io.redtier.runtime.writebehind;

import static io.redtier.runtime.redis.script.ScriptValues.bytes;
import static io.redtier.runtime.redis.script.ScriptValues.isOne;
import static io.redtier.runtime.redis.script.ScriptValues.text;

import io.redtier.runtime.contract.KeySchema;
import io.redtier.runtime.redis.RedisConnection;
import io.redtier.runtime.redis.RedisConnection.Repeat;
import io.redtier.runtime.redis.script.Script;
import io.redtier.runtime.redis.script.ScriptCall;
import io.redtier.runtime.redis.settings.ConnectionSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.zip.CRC32;

/**
 * The pending changes of some keys of a cache, in one slot. Each method is one round trip.
 *
 * @param redis the connection
 * @param base  start of all its keys, with the hash tag
 */
record Partition(RedisConnection redis, String base) {
    static final int COUNT = KeySchema.WRITE_BEHIND_PARTITIONS;
    /** Bytes per round trip, unless a single change is larger, so that it fits into a command timeout. */
    static final int LONGEST_READ = 1 << 20;

    private static final String FIRST = "";
    /** A change takes two arguments, and ElastiCache Serverless accepts 3,999 in one command. */
    private static final int MOST_DONE_ARGUMENTS = 2 * 1_900;

    private static final Script TAKE = Script.load("behind_take");
    private static final Script RENEW = Script.load("compare_and_expire");
    private static final Script RELEASE = Script.load("compare_and_delete");
    private static final Script DONE = Script.load("behind_done");
    private static final Script FAIL = Script.load("behind_fail");
    private static final Script ADOPT = Script.load("behind_adopt");
    private static final Script DEAD = Script.load("behind_dead");
    private static final Script STATS = Script.load("behind_stats");

    /** A stored change; {@code id} grows with each change of the partition. */
    record Entry(String id, String key, byte[] value) {
        private static final int BITS_FOR_CHANGES_OF_ONE_MS = 20;

        /** The id as a number: milliseconds, then the number within the millisecond. */
        long version() {
            int dash = id.indexOf('-');
            return (Long.parseLong(id.substring(0, dash)) << BITS_FOR_CHANGES_OF_ONE_MS)
                    + Long.parseLong(id.substring(dash + 1));
        }
    }

    /**
     * The changes that a flusher may write.
     *
     * @param token   fencing token; 0: another flusher has the partition; changed: it was acquired anew
     * @param more    whether more changes can be read at once
     * @param last    id of the last change that was read; empty: none was
     * @param entries the newest changes of their keys
     */
    record Taken(long token, boolean more, String last, List<Entry> entries) {}

    /** Written changes of one key, the newest last. */
    record Ended(String key, Collection<String> ids) {}

    /** A dead letter. */
    record Dead(String id, String key, byte[] value, String error, int attempts) {}

    /** Number and age of the changes, with the newest dead letters. */
    record Content(long pending, long oldestAgeMillis, long dead, List<Dead> letters) {}

    static Partition of(RedisConnection redis, String keyPrefix, String cache, int number) {
        return new Partition(redis, KeySchema.writeBehindKey(keyPrefix, cache, number));
    }

    /** The number of a key's partition. Must never change, since changes wait there. */
    static int numberOf(String key) {
        CRC32 hash = new CRC32();
        hash.update(name(key));
        return (int) (hash.getValue() % COUNT);
    }

    static byte[] name(String key) {
        return bytes(KeySchema.text(key));
    }

    private static String key(Object name) {
        return KeySchema.keyOf(text(name));
    }

    /**
     * Acquires or keeps the partition, and reads from a later change on.
     *
     * @param after  id of the change before; empty: from the first one
     * @param passed number of changes before it
     * @param token  of the caller's last read; if it is outdated, the read begins at the first change
     */
    Taken take(String flusher, Duration lease, int most, Duration age, String after, int passed, long token) {
        List<?> reply = (List<?>) redis.eval(
                TAKE,
                List.of(owner(), fence(), changes(), pending(), unreadable(), flushers()),
                List.of(
                        bytes(flusher),
                        bytes(lease.toMillis()),
                        bytes(most),
                        bytes(age.toMillis()),
                        bytes(after),
                        bytes(passed),
                        bytes(LONGEST_READ),
                        bytes(token)),
                Repeat.SAFE);
        if (reply.size() == 1) {
            return new Taken(0, false, after, List.of());
        }
        List<Entry> entries = new ArrayList<>();
        for (Object item : reply.subList(3, reply.size())) {
            List<?> change = (List<?>) item;
            entries.add(new Entry(text(change.get(0)), key(change.get(1)), (byte[]) change.get(2)));
        }
        return new Taken((Long) reply.get(0), isOne(reply.get(1)), text(reply.get(2)), entries);
    }

    /** Returns when a flusher before 1.2.0 last acquired this partition, in ms since 1970; 0 if none has. Two round trips. */
    long olderFlusherAt() {
        // In this order, so that an acquisition between the reads is not attributed to an older flusher.
        byte[] last = redis.get(fence());
        byte[] recorded = redis.get(flushers());
        long token = last == null ? 0 : Long.parseLong(text(last));
        String[] tokens = (recorded == null ? "0 0" : text(recorded)).split(" ", -1);
        return (token > Long.parseLong(tokens[0]) ? token : Long.parseLong(tokens[1])) / 1000;
    }

    ScriptCall renewal(String flusher, Duration lease) {
        return new ScriptCall(RENEW, List.of(owner()), List.of(bytes(flusher), bytes(lease.toMillis())), null);
    }

    void release(String flusher) {
        redis.eval(RELEASE, List.of(owner()), List.of(bytes(flusher)), Repeat.SAFE);
    }

    /** False if another flusher has the partition by now. */
    boolean done(String flusher, List<Ended> written) {
        List<byte[]> arguments = new ArrayList<>(List.of(bytes(flusher)));
        for (Ended one : written) {
            for (String id : one.ids()) {
                if (arguments.size() > MOST_DONE_ARGUMENTS) {
                    if (!remove(arguments)) {
                        return false;
                    }
                    arguments = new ArrayList<>(List.of(bytes(flusher)));
                }
                arguments.add(bytes(id));
                arguments.add(name(one.key()));
            }
        }
        return remove(arguments);
    }

    private boolean remove(List<byte[]> arguments) {
        List<String> keys = List.of(owner(), changes(), pending(), failures(), newestDead());
        return isOne(redis.evalWithin(new ScriptCall(DONE, keys, arguments, null), ConnectionSettings.SWITCHOVER));
    }

    /** Counts a failure of one key; returns whether its change became a dead letter. */
    boolean fail(String flusher, Ended change, String error, int mostFailures) {
        List<byte[]> arguments =
                new ArrayList<>(List.of(bytes(flusher), name(change.key()), bytes(error), bytes(mostFailures)));
        change.ids().forEach(id -> arguments.add(bytes(id)));
        return isOne(redis.eval(
                FAIL,
                List.of(owner(), changes(), pending(), failures(), newestDead(), dead()),
                arguments,
                Repeat.UNSAFE));
    }

    /** Migrates what version 0.1.0 wrote: indexes its dead letters by key, and deletes {@link #unsettled}. */
    void adoptDead() {
        adoptDead(Repeat.SAFE);
    }

    void adoptDead(Repeat repeat) {
        boolean more = true;
        while (more) {
            more = isOne(redis.eval(
                    ADOPT,
                    List.of(dead(), newestDead(), failures(), pending(), unsettled()),
                    List.of(bytes(LONGEST_READ)),
                    repeat));
        }
    }

    /** A removed dead letter, and whether it will be written. */
    record TakenOut(String key, boolean again) {}

    /**
     * Removes a dead letter, to write it if it is the newest change of its key, or to discard it; null if there is
     * none.
     */
    TakenOut takeDead(String id, boolean again) {
        List<?> reply = (List<?>) redis.eval(
                DEAD,
                List.of(dead(), changes(), pending(), failures(), newestDead()),
                List.of(bytes(id), bytes(again ? 1 : 0)),
                Repeat.PATIENT_ONCE);
        return reply == null ? null : new TakenOut(key(reply.get(0)), isOne(reply.get(1)));
    }

    Content content() {
        return content(Repeat.READ);
    }

    Content content(Repeat repeat) {
        return content(0, FIRST, repeat);
    }

    /** The newest dead letters; large ones take several round trips. */
    List<Dead> letters(int most) {
        List<Dead> letters = new ArrayList<>();
        List<Dead> some = content(most, FIRST, Repeat.PATIENT_READ).letters();
        while (!some.isEmpty()) {
            letters.addAll(some);
            some = letters.size() == most
                    ? List.of()
                    : content(
                                    most - letters.size(),
                                    letters.get(letters.size() - 1).id(),
                                    Repeat.PATIENT_READ)
                            .letters();
        }
        return letters;
    }

    private Content content(int mostDead, String before, Repeat repeat) {
        List<?> reply = (List<?>) redis.eval(
                STATS,
                List.of(changes(), dead()),
                List.of(bytes(mostDead), bytes(before), bytes(LONGEST_READ)),
                repeat);
        List<Dead> letters = new ArrayList<>();
        for (Object item : reply.subList(3, reply.size())) {
            List<?> letter = (List<?>) item;
            letters.add(new Dead(
                    text(letter.get(0)),
                    key(letter.get(1)),
                    (byte[]) letter.get(2),
                    text(letter.get(3)),
                    Integer.parseInt(text(letter.get(4)))));
        }
        return new Content((Long) reply.get(0), (Long) reply.get(1), (Long) reply.get(2), letters);
    }

    private String owner() {
        return base + ":owner";
    }

    private String fence() {
        return base + ":fence";
    }

    private String flushers() {
        return base + ":flushers";
    }

    String changes() {
        return base + ":changes";
    }

    String pending() {
        return base + ":pending";
    }

    String appended() {
        return base + ":appended";
    }

    String unreadable() {
        return base + ":unreadable";
    }

    private String newestDead() {
        return base + ":newest-dead";
    }

    /** A hash that only version 0.1.0 wrote. */
    private String unsettled() {
        return base + ":unsettled";
    }

    private String failures() {
        return base + ":failures";
    }

    String dead() {
        return base + ":dead";
    }
}
