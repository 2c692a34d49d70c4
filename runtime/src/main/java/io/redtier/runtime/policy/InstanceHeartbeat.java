package io.redtier.runtime.policy;

import io.redtier.runtime.RedisUnavailableException;
import io.redtier.runtime.contract.InstanceReport;
import io.redtier.runtime.contract.KeySchema;
import io.redtier.runtime.document.Workload;
import io.redtier.runtime.recording.Recordings;
import io.redtier.runtime.redis.RedisConnection;
import io.redtier.runtime.redis.RedisConnection.Repeat;
import io.redtier.runtime.redis.health.Failure;
import io.redtier.runtime.redis.script.Script;
import io.redtier.runtime.redis.script.ScriptValues;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/**
 * Reports to one Redis cluster that this instance of the workload is alive, and counts the live instances.
 * Thread-safe.
 */
final class InstanceHeartbeat {
    private static final Script INSTANCES = Script.load("instances");

    private final RedisConnection redis;
    private final byte[] instance;
    private final byte[] silence;
    private final byte[] newId = UUID.randomUUID().toString().getBytes(StandardCharsets.US_ASCII);
    private volatile int instances = 1;
    private volatile String idKey;
    private volatile String id;

    /**
     * @param instance unique id of this instance
     * @param silence  time without a heartbeat after which an instance does not count
     */
    InstanceHeartbeat(RedisConnection redis, String instance, Duration silence) {
        this.redis = redis;
        this.instance = instance.getBytes(StandardCharsets.US_ASCII);
        this.silence = Long.toString(silence.toMillis()).getBytes(StandardCharsets.US_ASCII);
    }

    /**
     * Sends a report, and returns the recordings that the operator requests.
     *
     * @param keyPrefix under which the workload may write; null: none
     */
    Recordings.Requests tell(Workload workload, String keyPrefix, InstanceReport report) {
        String key = keyPrefix == null ? null : KeySchema.redisIdKey(keyPrefix, workload);
        List<?> reply = send(workload, key, report.write());
        long repliedAt = System.nanoTime();
        instances = Math.toIntExact((Long) reply.get(0));
        idKey = key;
        id = ScriptValues.text(reply.get(1));
        redis.refreshZone(KeySchema.reportsKey(workload), new String(instance, StandardCharsets.US_ASCII));
        return new Recordings.Requests(
                ScriptValues.text(reply.get(2)), Long.parseLong(ScriptValues.text(reply.get(3))), repliedAt);
    }

    /** Removes this instance, so that the operator does not wait for it. */
    void leave(Workload workload) {
        send(workload, null, "");
    }

    /** Identifies this Redis for the next connection of the cluster. */
    PreviousConnection predecessor() {
        return new PreviousConnection(redis, idKey, id);
    }

    /** Live instances when last read; 1 or more. */
    int instances() {
        return instances;
    }

    private List<?> send(Workload workload, String ofId, String report) {
        List<String> keys = new ArrayList<>(List.of(KeySchema.instancesKey(workload), KeySchema.reportsKey(workload)));
        if (ofId != null) {
            keys.add(ofId);
        }
        return (List<?>) redis.eval(
                INSTANCES,
                keys,
                List.of(instance, silence, report.getBytes(StandardCharsets.UTF_8), newId),
                Repeat.SAFE);
    }

    /**
     * The connection of a cluster under the previous policy document.
     *
     * @param redis the connection, which still has calls under way
     * @param idKey key that identifies its Redis
     * @param id    value of that key; null if it was never read
     */
    record PreviousConnection(RedisConnection redis, String idKey, String id) {
        /** Hands its calls over to a connection that leads to the same Redis, whatever the address. */
        void handOverTo(RedisConnection next) {
            redis.handOverTo(id != null && id.equals(idOf(next)) ? next : null);
        }

        private String idOf(RedisConnection next) {
            try {
                return ScriptValues.text(next.get(idKey));
            } catch (RedisUnavailableException e) {
                if (Failure.of(e).reply().startsWith("NOPERM")) {
                    // Our ACL user may no longer read the previous keys. Asking again would not help.
                    return null;
                }
                throw e;
            }
        }
    }
}
