package io.redtier.sidecar.jobs;

import static org.awaitility.Awaitility.await;

import io.redtier.testredis.RestartableRedis;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.awaitility.core.ConditionFactory;
import redis.clients.jedis.exceptions.JedisException;

/** A primary, a replica and one sentinel. */
final class FailoverRedis implements AutoCloseable {
    private static final String DATA_NODE = "save \"\"\nrepl-diskless-sync-delay 0\n";

    private final Path directory;
    private final RestartableRedis sentinel;
    private RestartableRedis primary;
    private RestartableRedis replica;

    FailoverRedis(Path directory) {
        this.directory = directory;
        primary = new RestartableRedis(directory, DATA_NODE);
        // Only failOver promotes a replica, so that a busy machine causes no other failover.
        sentinel = new RestartableRedis(
                directory,
                "sentinel monitor shop " + primary.address().replace(':', ' ')
                        + " 2\nsentinel failover-timeout shop 10000\n");
        sentinel.run("SENTINEL", "DEBUG", "info-period", "500", "tilt-period", "500");
        addReplica();
    }

    private void addReplica() {
        replica = new RestartableRedis(
                directory, DATA_NODE + "replicaof " + primary.address().replace(':', ' ') + "\n");
        patiently()
                .until(() -> replica.run("INFO", "replication").contains("master_link_status:up")
                        && sentinel.run("SENTINEL", "REPLICAS", "shop").contains(replica.address()));
    }

    private static ConditionFactory patiently() {
        return await().pollInterval(Duration.ofMillis(200))
                .atMost(Duration.ofSeconds(60))
                .ignoreExceptionsInstanceOf(JedisException.class);
    }

    String sentinelAddress() {
        return sentinel.address();
    }

    void awaitReplicated() {
        patiently().until(() -> {
            primary.run("SET", "marker", "1");
            return primary.run("WAIT", "1", "500").equals("1");
        });
    }

    /** Kills the primary, and waits until its replica has taken over and has a new replica. */
    void failOver() {
        primary.close();
        primary = replica;
        patiently()
                .until(() -> primary.run("ROLE").startsWith("[master")
                        || sentinel.run("SENTINEL", "FAILOVER", "shop").isEmpty());
        patiently().until(() -> sentinel.run("INFO", "sentinel").contains("address=" + primary.address()));
        // Otherwise, the sentinel could select the killed node in the next failover.
        sentinel.run("SENTINEL", "RESET", "shop");
        addReplica();
    }

    /** Returns the state, the attempts and the error of a job. */
    List<?> job(String key) {
        return (List<?>) primary.reply("HMGET", key, "state", "attempts", "error");
    }

    @Override
    public void close() {
        List.of(sentinel, primary, replica).forEach(RestartableRedis::close);
    }
}
