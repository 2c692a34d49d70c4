package io.redtier.sidecar.recovery;

import static io.redtier.testredis.Waits.eventually;

import io.redtier.runtime.document.ClusterEntry;
import io.redtier.testredis.NodeCertificate;
import io.redtier.testredis.RestartableRedis;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import redis.clients.jedis.exceptions.JedisException;

/** The Redis processes of one scenario. This class runs standalone mode, and its subclasses run the other modes. */
class Deployment implements AutoCloseable {
    static final String USER = "app";

    final List<RestartableRedis> dataNodes = new CopyOnWriteArrayList<>();
    final List<RestartableRedis> sentinels = new CopyOnWriteArrayList<>();
    final Path directory;
    final boolean tls;
    private final List<RestartableRedis> started = new ArrayList<>();

    Deployment(Path directory, boolean tls) {
        this.directory = directory;
        this.tls = tls;
        write("username", USER);
        setPassword("first");
        mountPassword("first");
        if (tls) {
            NodeCertificate.get().writeTo(directory);
        }
    }

    void start() {
        startDataNode("");
    }

    ClusterEntry entry() {
        return new ClusterEntry(ClusterEntry.Mode.Standalone, addresses(dataNodes), null, tls, "");
    }

    /** Returns keys that together use every primary, also after slots have moved. */
    List<String> keys() {
        return List.of("one", "two");
    }

    List<RestartableRedis> primaries() {
        return List.copyOf(dataNodes);
    }

    RestartableRedis owner(String key) {
        return primaries().get(0);
    }

    /** Sets whether a silent primary is replaced within seconds, or only after a minute. */
    void detectFailures(boolean quickly) {
        // Standalone mode has no failover.
    }

    /** Returns whether the shard of a key has a replica. Makes no call to Redis. */
    boolean hasReplica(String key) {
        return false;
    }

    /** Starts a planned failover, and waits for the promotion. */
    void switchOver(RestartableRedis primary) {
        throw new UnsupportedOperationException("standalone mode has no failover");
    }

    /** Sets whether a primary of a Redis Cluster can pause for several seconds without a failover. */
    void toleratePauses(boolean tolerate) {
        // Applies only to Cluster mode.
    }

    /** Waits until all live processes agree on the primaries, and all replicas are in sync. */
    void awaitHealthy() {
        // A standalone server is healthy as soon as it has started.
    }

    /** Runs after a process has started again. */
    void restarted(RestartableRedis process) {
        if (!dataNodes.contains(process) && !sentinels.contains(process)) {
            dataNodes.add(process);
        }
    }

    /** Waits until the replica of a killed or paused primary has taken over. */
    void awaitFailover(RestartableRedis failed) {
        dataNodes.remove(failed);
        awaitHealthy();
    }

    RestartableRedis startDataNode(String configuration) {
        // The delay lets clients see LOADING replies after a restart.
        RestartableRedis node = startProcess("""
                save ""
                repl-diskless-sync-delay 0
                key-load-delay 3000
                loading-process-events-interval-bytes 1024
                """ + "aclfile " + directory.resolve("users.acl") + "\n" + configuration);
        dataNodes.add(node);
        return node;
    }

    RestartableRedis startProcess(String configuration) {
        RestartableRedis process = new RestartableRedis(directory, configuration, tls);
        started.add(process);
        return process;
    }

    /** Changes the password in Redis. Clients learn it from {@link #mountPassword}. */
    final void setPassword(String password) {
        write("users.acl", "user default on nopass ~* &* +@all\nuser " + USER + " on >" + password + " ~* &* +@all\n");
        dataNodes.forEach(node -> node.run("ACL", "SETUSER", USER, "resetpass", ">" + password));
    }

    /** Writes the password to the clients' binding directory. */
    final void mountPassword(String password) {
        write("password", password);
    }

    private void write(String file, String content) {
        try {
            Files.createDirectories(directory);
            Files.writeString(directory.resolve(file), content);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static List<String> addresses(List<RestartableRedis> processes) {
        return processes.stream().map(RestartableRedis::address).toList();
    }

    static boolean isPrimary(RestartableRedis node) {
        return node.run("ROLE").startsWith("[master");
    }

    static boolean isInSync(RestartableRedis replica) {
        return replica.run("INFO", "replication").contains("master_link_status:up");
    }

    static void awaitRedis(String description, Callable<Boolean> condition) {
        eventually(description)
                .dontCatchUncaughtExceptions()
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(200))
                .ignoreExceptionsInstanceOf(JedisException.class)
                .until(condition);
    }

    @Override
    public void close() {
        started.forEach(RestartableRedis::close);
    }
}
