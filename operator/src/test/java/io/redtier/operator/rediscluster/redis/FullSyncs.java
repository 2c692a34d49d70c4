package io.redtier.operator.rediscluster.redis;

import static io.redtier.testredis.Waits.eventually;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.Transaction;
import redis.clients.jedis.exceptions.JedisException;

/** Brings a real replica into the state between a full sync and the end of its first rewrite. */
final class FullSyncs {

    static final String KEY = "{b}order";

    /** In microseconds per key. */
    private static final String ENDLESS = "2000000000";

    private FullSyncs() {}

    /** Leaves "before the sync" in the replica's append-only file, and "in the snapshot" in its memory and its snapshot. */
    static void stopInFirstRewrite(Jedis primary, Jedis replica) {
        primary.mset(KEY, "before the sync", "{b}padding", "");
        until("the replica has written the key", () -> offset(replica) >= offset(primary) && !isRewriting(replica));
        stallForks(replica);
        force(primary);
        until("the first rewrite runs", () -> isRewriting(replica));
    }

    /** Disconnects the replicas, and writes more than the backlog holds. */
    static void force(Jedis primary) {
        primary.configSet("repl-backlog-size", "16kb");
        Transaction writes = primary.multi();
        writes.sendCommand(Command.CLIENT, "KILL", "TYPE", "replica");
        for (int i = 0; i < 20; i++) {
            writes.set("{b}padding", "x".repeat(50_000));
        }
        writes.set(KEY, "in the snapshot");
        writes.exec();
    }

    static void stallForks(Jedis node) {
        node.configSet("rdb-key-save-delay", ENDLESS);
    }

    /** Replaces a stalled rewrite with one that finishes. */
    static void finishRewrite(Jedis node) {
        node.configSet("rdb-key-save-delay", "0");
        node.configSet("appendonly", "no");
        node.configSet("appendonly", "yes");
        until("the rewrite has finished", () -> !isRewriting(node));
    }

    static boolean isRewriting(Jedis node) {
        return node.info("persistence").contains("aof_rewrite_in_progress:1");
    }

    static long offset(Jedis node) {
        return NodeIdentity.info(node).reply().offset();
    }

    /** Returns the names in a directory. */
    static List<String> files(Path directory) {
        try (Stream<Path> files = Files.list(directory)) {
            return files.map(file -> file.getFileName().toString()).toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static void until(String what, Callable<Boolean> holds) {
        eventually(what)
                .pollInterval(Duration.ofMillis(50))
                .ignoreExceptionsInstanceOf(JedisException.class)
                .until(holds);
    }
}
