package io.redtier.operator.rediscluster.redis.steps;

import io.redtier.crds.rediscluster.RedisPorts;
import io.redtier.operator.rediscluster.sharding.Slots;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Pipeline;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.Response;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.util.SafeEncoder;

/**
 * Transfers the keys of a slot migration, by MIGRATE in pipelines; both nodes have marked the slots. Not thread-safe.
 */
final class KeyTransfer {

    /** Limits of one MIGRATE, which keeps both nodes from doing anything else. */
    private static final int KEYS = 100;

    private static final long BYTES = 1 << 20;

    /** Limit of what is sent before the answers are read. */
    private static final int MIGRATES = 8;

    /** What a MIGRATE is given at least, and how fast a large key is expected to go at the least. */
    private static final long MIGRATE_MILLIS = 2000;

    private static final long BYTES_PER_MILLI = 5000;

    /** What a target says that takes no key at all now. */
    private static final Pattern NO_KEY_AT_ALL = Pattern.compile(
            "replied with error: -?(OOM|BUSY |LOADING|MISCONF|MASTERDOWN|NOREPLICAS|READONLY|NOAUTH|WRONGPASS|NOPERM|ERR DUMP|ERR AUTH)");

    /** What a target says that does not take this key. Anything else (no answer, no majority) may pass by itself. */
    private static final Pattern KEY_AT_FAULT = Pattern.compile("replied with error: -?(ERR |BUSYKEY)");

    private final Jedis from;
    private final String source;
    private final String target;
    private final String address;
    private final List<String> login;
    private final long largestBytes;
    private final BiConsumer<SlotKey, Runnable> onConflict;

    /**
     * @param source name of the pod of {@code from}
     * @param target name of the pod at {@code address}
     * @param login the words of MIGRATE by which one node logs in to the other; none where anybody may
     * @param largestBytes a key that takes more memory is not moved
     * @param onConflict receives a key that the target has too, and the transfer that overwrites it there
     */
    KeyTransfer(
            Jedis from,
            String source,
            String target,
            String address,
            List<String> login,
            long largestBytes,
            BiConsumer<SlotKey, Runnable> onConflict) {
        this.onConflict = onConflict;
        this.from = from;
        this.source = source;
        this.target = target;
        this.address = address;
        this.login = login;
        this.largestBytes = largestBytes;
    }

    /**
     * Looks at the keys of {@code slots} before any of them moves. {@link SlotCheck} handles slots with very many keys.
     *
     * @throws MigrationRefusedException if one of them is too large
     */
    void requireMovable(Slots slots) {
        keys(slots, SlotScan.MOST_KEYS).forEach(this::requireMovable);
    }

    /**
     * Moves the keys of {@code slots} until none is left or {@code enough}.
     *
     * @return whether no key is left
     * @throws MigrationRefusedException if a key, or the target, does not allow it; its slots are on their way then
     * @throws redis.clients.jedis.exceptions.JedisException if a node does not answer, or not now
     */
    boolean move(Slots slots, BooleanSupplier enough) {
        // While a slot is marked, the source makes no new keys in it: what is empty stays empty.
        Slots left = slots;
        while (!left.isEmpty()) {
            // Even one slot fills the pipeline, because commands with several of its keys fail until it has moved.
            List<SlotKey> keys = keys(left, KEYS * Math.max(1, MIGRATES / left.count()));
            keys.forEach(this::requireMovable);
            migrate(keys);
            left = Slots.of(keys.stream().map(SlotKey::slot).distinct().toList());
            if (!left.isEmpty() && enough.getAsBoolean()) {
                return false;
            }
        }
        return true;
    }

    /** @param most how many of each slot */
    private List<SlotKey> keys(Slots slots, int most) {
        return SlotKey.measure(from, SlotScan.firstKeys(from, slots, most), false);
    }

    boolean isTooLarge(SlotKey key) {
        return key.memory() > largestBytes;
    }

    void requireMovable(SlotKey key) {
        if (isTooLarge(key)) {
            throw refused(
                    key,
                    "uses " + key.memory() / (1 << 20) + " MiB: migrating it would block " + source
                            + " long enough to be marked as failed. Split or delete the key, or raise"
                            + " spec.cluster.nodeTimeout");
        }
    }

    private static MigrationRefusedException refused(SlotKey key, String why) {
        return new MigrationRefusedException(Slots.of(List.of(key.slot())), Set.of(), key.describe() + " " + why);
    }

    private void migrate(List<SlotKey> keys) {
        List<List<SlotKey>> together = new ArrayList<>();
        for (List<SlotKey> command : commands(keys)) {
            // What lies in its buffer a node carries out before it turns to others, who would take it for failed.
            boolean alone = command.get(0).memory() > BYTES;
            if (alone || together.size() == MIGRATES) {
                send(together);
                together = new ArrayList<>();
            }
            if (alone) {
                send(List.of(command));
            } else {
                together.add(command);
            }
        }
        send(together);
    }

    private void send(List<List<SlotKey>> commands) {
        send(commands, false);
    }

    private void send(List<List<SlotKey>> commands, boolean replace) {
        if (commands.isEmpty()) {
            return;
        }
        from.getConnection().setSoTimeout((int)
                commands.stream().mapToLong(KeyTransfer::patienceMillis).sum());
        List<Response<Object>> answers;
        try (Pipeline pipeline = from.pipelined()) {
            answers = commands.stream()
                    .map(command -> pipeline.sendCommand(Command.MIGRATE, arguments(command, replace)))
                    .toList();
            pipeline.sync();
        }
        for (int i = 0; i < commands.size(); i++) {
            try {
                answers.get(i).get();
            } catch (JedisDataException e) {
                failed(commands.get(i), e);
            }
        }
    }

    /** Of several keys the one that can't be moved is found by trying each alone. */
    private void failed(List<SlotKey> command, JedisDataException failure) {
        String message = String.valueOf(failure.getMessage());
        boolean targetRefuses = NO_KEY_AT_ALL.matcher(message).find();
        if (!targetRefuses && !KEY_AT_FAULT.matcher(message).find()) {
            throw failure;
        }
        if (command.size() > 1) {
            command.forEach(key -> send(List.of(List.of(key))));
            return;
        }
        if (message.contains("BUSYKEY")) {
            onConflict.accept(command.get(0), () -> send(List.of(command), true));
            return;
        }
        if (targetRefuses) {
            throw new MigrationRefusedException(
                    Slots.NONE,
                    Set.of(target),
                    target + " rejects keys from " + source + ": " + message
                            + ". Fix the cause on the target (for memory, raise spec.memory), or make a smaller"
                            + " change to the number of shards");
        }
        throw refused(
                command.get(0),
                "could not be moved from " + source + " to " + target + ": " + message
                        + ". Delete the key, or check the logs of both pods");
    }

    /** Keys of one command are of one slot, or Redis refuses it. */
    private static List<List<SlotKey>> commands(List<SlotKey> keys) {
        List<List<SlotKey>> commands = new ArrayList<>();
        List<SlotKey> last = new ArrayList<>();
        long bytes = 0;
        for (SlotKey key : keys) {
            boolean fits = last.isEmpty()
                    || (last.size() < KEYS && last.get(0).slot() == key.slot() && bytes + key.memory() <= BYTES);
            if (!fits) {
                commands.add(last);
                last = new ArrayList<>();
                bytes = 0;
            }
            last.add(key);
            bytes += key.memory();
        }
        if (!last.isEmpty()) {
            commands.add(last);
        }
        return commands;
    }

    private static long patienceMillis(List<SlotKey> command) {
        return MIGRATE_MILLIS + command.stream().mapToLong(SlotKey::memory).sum() / BYTES_PER_MILLI;
    }

    private byte[][] arguments(List<SlotKey> command, boolean replace) {
        List<String> words = new ArrayList<>(
                List.of(address, String.valueOf(RedisPorts.REDIS), "", "0", String.valueOf(patienceMillis(command))));
        if (replace) {
            words.add("REPLACE");
        }
        words.addAll(login);
        words.add("KEYS");
        List<byte[]> all = new ArrayList<>();
        words.forEach(word -> all.add(SafeEncoder.encode(word)));
        command.forEach(key -> all.add(key.name()));
        return all.toArray(byte[][]::new);
    }
}
