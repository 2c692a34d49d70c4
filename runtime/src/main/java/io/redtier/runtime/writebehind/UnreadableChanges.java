package io.redtier.runtime.writebehind;

import static io.redtier.runtime.redis.script.ScriptValues.bytes;

import io.redtier.runtime.contract.KeySchema;
import io.redtier.runtime.json.UnreadableData;
import io.redtier.runtime.redis.RedisConnection.Repeat;
import io.redtier.runtime.redis.script.Script;
import io.redtier.runtime.redis.script.ScriptValues;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tracks how long the changes that this instance cannot read have waited for another instance. Thread-safe. */
final class UnreadableChanges {
    private static final Logger LOG = LoggerFactory.getLogger(UnreadableChanges.class);
    private static final Script RECORD = Script.load("behind_unreadable");
    /** Stays below the 3,999 arguments that ElastiCache Serverless accepts. */
    private static final int MAX_PER_CALL = 1_000;

    private final String cache;
    private final UnreadableData warnings = new UnreadableData();

    /** @param id of the key's newest change */
    record Change(Partition.Ended ended, String id, String reason) {}

    UnreadableChanges(String cache) {
        this.cache = cache;
    }

    /** Records changes as unreadable, and returns for each whether it has waited too long. */
    List<Boolean> record(Partition partition, List<Change> changes) {
        List<Boolean> expired = new ArrayList<>();
        for (int from = 0; from < changes.size(); from += MAX_PER_CALL) {
            List<byte[]> arguments = new ArrayList<>(List.of(bytes(UnreadableData.MAX_WAIT.toMillis())));
            for (Change change : changes.subList(from, Math.min(changes.size(), from + MAX_PER_CALL))) {
                arguments.add(bytes(KeySchema.text(change.ended().key())));
                arguments.add(bytes(change.id()));
            }
            List<String> keys = List.of(partition.base() + ":changes", partition.unreadable());
            ((List<?>) partition.redis().eval(RECORD, keys, arguments, Repeat.SAFE))
                    .forEach(reply -> expired.add(ScriptValues.isOne(reply)));
        }
        if (expired.contains(false) && warnings.shouldWarn()) {
            LOG.warn(
                    "changes of cache \"{}\" wait up to {} hours for an instance that can read them: {};"
                            + " if no rolling update is in progress, deploy a flusher with the writer's value class",
                    cache,
                    UnreadableData.MAX_WAIT.toHours(),
                    changes.get(expired.indexOf(false)).reason());
        }
        return expired;
    }
}
