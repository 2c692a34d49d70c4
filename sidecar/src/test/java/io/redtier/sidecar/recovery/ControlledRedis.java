package io.redtier.sidecar.recovery;

import io.redtier.testredis.RestartableRedis;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.List;

/** Redis in any {@link Topology}. It fails over only on request, so that a busy machine causes no loss of data. */
public final class ControlledRedis implements AutoCloseable {

    private final Deployment redis;

    /** @param directory becomes the clients' binding directory */
    public ControlledRedis(Topology topology, Path directory) {
        redis = topology.create(directory);
        try {
            redis.start();
            redis.detectFailures(false);
        } catch (RuntimeException | Error e) {
            redis.close();
            throw e;
        }
    }

    public Path bindingDirectory() {
        return redis.directory;
    }

    /** Returns the entry of a policy document's {@code clusters}. */
    public JsonObject entry() {
        return JsonObject.mapFrom(redis.entry());
    }

    public List<RestartableRedis> primaries() {
        return redis.primaries();
    }

    public RestartableRedis primaryOf(String key) {
        return redis.owner(key);
    }

    /** Waits until the replicas have all writes so far. */
    public void awaitReplicated() {
        for (String key : redis.keys()) {
            Deployment.awaitRedis("the replica has all writes", () -> {
                RestartableRedis primary = redis.owner(key);
                primary.run("SET", key, "1");
                return !redis.hasReplica(key) || primary.run("WAIT", "1", "500").equals("1");
            });
        }
    }

    /** Kills the primary of a key, and waits until it is a replica of its successor. Restarts a primary that has no replica. */
    public void failOver(String key) {
        RestartableRedis primary = redis.owner(key);
        if (redis.hasReplica(key)) {
            redis.detectFailures(true);
            primary.crash();
            redis.awaitFailover(primary);
        } else {
            primary.shutDown();
        }
        primary.start();
        redis.restarted(primary);
        redis.awaitHealthy();
        redis.detectFailures(false);
    }

    @Override
    public void close() {
        redis.close();
    }
}
