package io.redtier.sidecar.recovery;

import static io.redtier.testredis.Waits.eventually;

import io.redtier.runtime.document.ClusterEntry.Mode;
import io.redtier.testredis.RestartableRedis;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;

/** What goes wrong with Redis. After each fault, Redis recovers, but the next fault does not wait for the clients. */
enum Fault {
    PAUSE,
    KILL,
    RESTART,
    CLOSED_CONNECTIONS,
    FULL,
    FLUSHED_SCRIPTS,
    CHANGED_PASSWORD,
    FAILOVER,
    /** A primary is killed and never returns. */
    LOST_PRIMARY,
    /** A primary hangs for good, as on a lost Kubernetes node: its connections stay open. */
    SILENT_PRIMARY,
    SLOT_MOVES;

    private static final int SEQUENCE_LENGTH = 4;

    /** Returns a random sequence. Only the last fault may be permanent. */
    static List<Fault> sequence(Mode mode, Random random) {
        List<Fault> possible =
                Stream.of(values()).filter(fault -> fault.appliesTo(mode)).toList();
        List<Fault> temporary =
                possible.stream().filter(fault -> !fault.isPermanent()).toList();
        List<Fault> faults = new ArrayList<>();
        for (int i = 1; i < SEQUENCE_LENGTH; i++) {
            faults.add(any(temporary, random));
        }
        faults.add(any(possible, random));
        return faults;
    }

    private boolean appliesTo(Mode mode) {
        return switch (this) {
            case SLOT_MOVES -> mode == Mode.Cluster;
            case FAILOVER, LOST_PRIMARY, SILENT_PRIMARY -> mode != Mode.Standalone;
            default -> true;
        };
    }

    private boolean isPermanent() {
        return this == LOST_PRIMARY || this == SILENT_PRIMARY;
    }

    /** Injects the fault, and returns when Redis is healthy again. */
    void inject(Deployment redis, Random random) {
        RestartableRedis primary = any(redis.primaries(), random);
        List<RestartableRedis> all = Stream.concat(redis.dataNodes.stream(), redis.sentinels.stream())
                .toList();
        RestartableRedis process = random.nextInt(3) == 0 ? any(all, random) : primary;
        List<RestartableRedis> some = random.nextBoolean() ? redis.dataNodes : List.of(primary);
        Duration duration = Duration.ofMillis(500L + random.nextInt(2000));
        switch (this) {
            case PAUSE -> {
                // After a failover, clients forget the node. Without one, they must use it again.
                redis.toleratePauses(random.nextBoolean());
                process.server().suspend();
                last(duration.plusMillis(2500));
                process.server().resume();
                last(Duration.ofMillis(300));
                redis.toleratePauses(false);
            }
            case KILL -> {
                primary.crash();
                if (redis.dataNodes.size() > 1) {
                    redis.awaitFailover(primary);
                } else {
                    last(duration);
                }
                primary.start();
                redis.restarted(primary);
            }
            case RESTART -> {
                process.shutDown();
                process.start();
                redis.restarted(process);
            }
            case CLOSED_CONNECTIONS -> {
                some.forEach(Fault::closeConnections);
                redis.sentinels.forEach(sentinel -> sentinel.run("CLIENT", "KILL", "TYPE", "pubsub"));
                last(duration.dividedBy(4));
            }
            case FULL -> {
                some.forEach(node -> node.run("CONFIG", "SET", "maxmemory", "1"));
                last(duration);
                some.forEach(node -> node.run("CONFIG", "SET", "maxmemory", "0"));
            }
            case FLUSHED_SCRIPTS -> {
                some.forEach(node -> node.run("SCRIPT", "FLUSH"));
                last(duration.dividedBy(4));
            }
            case CHANGED_PASSWORD -> {
                String password = Long.toHexString(random.nextLong());
                redis.setPassword(password);
                some.forEach(Fault::closeConnections);
                last(duration);
                redis.mountPassword(password);
            }
            case FAILOVER -> redis.switchOver(primary);
            case LOST_PRIMARY -> {
                primary.crash();
                redis.awaitFailover(primary);
            }
            case SILENT_PRIMARY -> {
                primary.server().suspend();
                redis.awaitFailover(primary);
            }
            case SLOT_MOVES -> ((ClusterDeployment) redis).moveSlots(random);
        }
        redis.awaitHealthy();
    }

    private static void closeConnections(RestartableRedis node) {
        node.run("CLIENT", "KILL", "USER", Deployment.USER);
    }

    private static void last(Duration duration) {
        eventually().dontCatchUncaughtExceptions().pollDelay(duration).until(() -> true);
    }

    private static <T> T any(List<T> choices, Random random) {
        return choices.get(random.nextInt(choices.size()));
    }
}
