package io.redtier.runtime.writebehind;

import static io.redtier.runtime.redis.script.ScriptValues.bytes;

import io.redtier.runtime.redis.RedisConnection;
import io.redtier.runtime.redis.RedisConnection.Repeat;
import io.redtier.runtime.redis.ScriptBatch;
import io.redtier.runtime.redis.script.Script;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** Records and reads pending changes in several partitions, in one round trip. */
final class PartitionCalls {
    /** Each dead letter above this number counts as a pending change. */
    private static final int UNCOUNTED_DEAD = 10_000 / Partition.COUNT;

    private static final Script APPEND = Script.load("behind_append");
    private static final Script READ = Script.load("behind_read");

    /** The result of recording changes. */
    enum Append {
        FULL,
        NOTED,
        NONE_TO_REPLACE,
        TOO_MANY_DEAD,
        PARTLY_NOTED
    }

    private PartitionCalls() {}

    /**
     * Returns the call that records up to 1000 changes, only once even if the reply is lost.
     *
     * @param onlyInstead records a single change only if it replaces a pending change of the same key
     */
    static ScriptBatch.Call appendCall(
            Partition partition, List<Map.Entry<String, byte[]>> changes, long most, boolean onlyInstead) {
        List<byte[]> arguments = new ArrayList<>(List.of(
                bytes(most), bytes(UUID.randomUUID().toString()), bytes(onlyInstead ? 1 : 0), bytes(UNCOUNTED_DEAD)));
        for (Map.Entry<String, byte[]> change : changes) {
            arguments.add(Partition.name(change.getKey()));
            arguments.add(change.getValue());
        }
        return new ScriptBatch.Call(
                List.of(partition.changes(), partition.pending(), partition.appended(), partition.dead()), arguments);
    }

    /** Runs calls of {@link #appendCall} for any partitions. */
    static List<Append> append(RedisConnection redis, List<ScriptBatch.Call> calls) {
        return run(redis, APPEND, calls, Repeat.PATIENT).stream()
                .map(reply -> Append.values()[Math.toIntExact((Long) reply)])
                .toList();
    }

    /**
     * Returns the call that reads the newest pending values of the first keys, up to a total size.
     *
     * @param needsFirst whether the first value is read even if it is larger
     */
    static ScriptBatch.Call readCall(Partition partition, List<String> keys, int mostBytes, boolean needsFirst) {
        List<byte[]> arguments = new ArrayList<>(List.of(bytes(mostBytes), bytes(needsFirst ? 1 : 0)));
        keys.forEach(key -> arguments.add(Partition.name(key)));
        return new ScriptBatch.Call(List.of(partition.changes(), partition.pending()), arguments);
    }

    /** Runs calls of {@link #readCall} for any partitions. A key without a pending change has the value null. */
    static List<List<byte[]>> read(RedisConnection redis, List<ScriptBatch.Call> calls) {
        return run(redis, READ, calls, Repeat.READ).stream()
                .map(reply -> ((List<?>) reply)
                        .stream()
                                .map(found -> found instanceof byte[] value ? value : null)
                                .toList())
                .toList();
    }

    /** A single call shares its round trip with those of other threads. */
    private static List<Object> run(RedisConnection redis, Script script, List<ScriptBatch.Call> calls, Repeat repeat) {
        return calls.size() == 1
                ? List.of(redis.eval(
                        script, calls.getFirst().keys(), calls.getFirst().args(), repeat))
                : ScriptBatch.run(redis, script, calls, repeat);
    }
}
