package io.redtier.operator.rediscluster.redis.steps;

import io.redtier.operator.rediscluster.config.MinReplicas;
import io.redtier.operator.rediscluster.config.RedisConf;
import io.redtier.operator.rediscluster.plan.Switchover;
import io.redtier.runtime.protocol.InfoReply;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.args.ClientPauseMode;

/**
 * Write fence: keeps a primary that is being replaced from acknowledging writes that its successor does not have. A
 * pause does it as long as it is renewed. In case the operator dies meanwhile the primary is also told to take writes
 * only with as many replicas as it has: it lacks one from the moment that this is promoted. A longer pause would not
 * do, for it holds back what sentinels publish there and, behind that, their order to follow the new primary: measured
 * with Redis 7.0.15, that took effect 11 s after the end of a pause of 10 s, and at the end of one of 40 s. Not
 * thread-safe.
 */
final class WriteFence {

    private static final Duration PAUSE = Duration.ofMillis(Switchover.PAUSE_MILLIS);

    private record Change(MinReplicas before, MinReplicas fence) {}

    private Optional<Change> change = Optional.empty();
    private long pausedAt;

    /** @param primary a connection to it, as all parameters of that name */
    void pause(Jedis primary) {
        pausedAt = System.nanoTime();
        primary.clientPause(PAUSE.toMillis(), ClientPauseMode.WRITE);
    }

    /** To be called more often than the pause is long. */
    void keepPaused(Jedis primary) {
        if (System.nanoTime() - pausedAt > PAUSE.dividedBy(4).toNanos()) {
            pause(primary);
        }
    }

    void demandReplicas(Jedis primary) {
        long connected = InfoReply.parse(primary.info("replication")).replicas().stream()
                .filter(InfoReply.Replica::online)
                .count();
        MinReplicas before = read(primary);
        MinReplicas fence = before.withSwitchoverFence(connected);
        // A migration sets and lifts its two directives one after the other, so even half of its fence stays untouched.
        if (!before.isMigrationFence() && !fence.equals(before)) {
            change = Optional.of(new Change(before, fence));
            write(primary, fence);
        }
    }

    /** Raises {@code min-replicas-to-write} until the configuration sync resets it. A higher value stays. */
    static void requireReplicas(Jedis primary, int replicas) {
        MinReplicas present = read(primary);
        MinReplicas fence = present.withUnconfirmedFence(replicas);
        if (fence.toWrite() != present.toWrite()) {
            primary.configSet(RedisConf.REPLICAS_TO_WRITE, String.valueOf(fence.toWrite()));
        }
        if (fence.maxLag() != present.maxLag()) {
            primary.configSet(RedisConf.REPLICAS_MAX_LAG, String.valueOf(fence.maxLag()));
        }
    }

    private static MinReplicas read(Jedis primary) {
        return MinReplicas.of(primary.configGet(RedisConf.REPLICAS_TO_WRITE, RedisConf.REPLICAS_MAX_LAG));
    }

    private static void write(Jedis primary, MinReplicas settings) {
        primary.configSet(Map.of(
                RedisConf.REPLICAS_TO_WRITE, String.valueOf(settings.toWrite()),
                RedisConf.REPLICAS_MAX_LAG, String.valueOf(settings.maxLag())));
    }

    /** Ends the pause, and restores the directives unless another writer has changed them in the meantime. */
    void open(Jedis primary) {
        change.filter(own -> own.fence().equals(read(primary))).ifPresent(own -> write(primary, own.before()));
        primary.clientUnpause();
    }
}
