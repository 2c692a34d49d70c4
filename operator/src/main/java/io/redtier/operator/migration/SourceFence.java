package io.redtier.operator.migration;

import io.redtier.crds.conditions.MigrationConditions.Promoted;
import io.redtier.operator.externalredis.Obstacle;
import io.redtier.operator.rediscluster.config.MinReplicas;
import io.redtier.operator.rediscluster.config.RedisConf;
import io.redtier.runtime.protocol.InfoReply;
import java.util.Optional;

/**
 * Stops writes on a node of the source by requiring more replicas than it can have. Unlike CLIENT PAUSE, this does not
 * expire, and the node rejects writes instead of running them later.
 *
 * <p>The {@linkplain MinReplicas value} holds the owner and the previous settings. So any operator process can lift the
 * fence without a record, and no RedisCluster lifts the fence of another. Immutable.
 */
record SourceFence(int owner) {

    private static final String REPLICAS = RedisConf.REPLICAS_TO_WRITE;

    /** With the value 0, Redis ignores {@link #REPLICAS}. */
    private static final String MAX_LAG = RedisConf.REPLICAS_MAX_LAG;

    static SourceFence of(String clusterUid) {
        return new SourceFence(MinReplicas.owner(clusterUid));
    }

    /** Returns whether the node can be fenced. The server checks the permission before it rejects an unknown setting. */
    static boolean isAllowed(Node node) {
        return node.setting(REPLICAS).isPresent()
                && node.error("CONFIG", "SET", "redtier-probe", "0")
                        .filter(error -> error.contains("Unknown option") || error.contains("Unsupported CONFIG"))
                        .isPresent();
    }

    /** Returns whether the fence stops every write. Before Redis 6.2.7, scripts ignore it. */
    static boolean stopsScripts(InfoReply info) {
        return ServerVersion.of(info).isAtLeast(6, 2)
                && !info.text("redis_version").matches("6\\.2\\.[0-6]");
    }

    /** Throws if the node cannot be fenced, or if its fence would let writes through. */
    static void requirePossible(Node node) throws Obstacle {
        if (!stopsScripts(InfoReply.parse(node.jedis().info("server")))) {
            throw new Obstacle(
                    Promoted.FENCE_DENIED,
                    "before Redis 6.2.7, writes by scripts cannot be stopped; upgrade " + node.name() + ", or stop all"
                            + " writers yourself and set spec.source.promote: WritesStopped");
        }
        if (!isAllowed(node)) {
            throw denied(node);
        }
    }

    /** Returns whether the node has a fence of any origin, or nothing if the node does not show its settings. */
    static Optional<Boolean> isFenced(Node node) {
        return node.setting(REPLICAS)
                .map(replicas -> MinReplicas.of(replicas).isUnattainable()
                        && node.setting(MAX_LAG).orElse(0L) > 0);
    }

    boolean isOn(Node node) {
        return node.setting(REPLICAS).filter(this::isOwn).isPresent();
    }

    /** Fences the node. The fence of another RedisCluster is not used, because its owner may lift it at any time. */
    void raise(Node node) throws Obstacle {
        MinReplicas present = new MinReplicas(read(node, REPLICAS), read(node, MAX_LAG));
        if (present.isUnattainable() && !present.isMigrationFenceOf(owner)) {
            throw new Obstacle(
                    Promoted.ALREADY_FENCED,
                    node.name() + " was fenced by someone else (" + REPLICAS + " " + present.toWrite()
                            + "); lift that fence, or set spec.source.promote: WritesStopped");
        }
        MinReplicas fence = present.withMigrationFence(owner);
        if (fence.toWrite() != present.toWrite()) {
            set(node, REPLICAS, fence.toWrite());
        }
        if (fence.maxLag() != present.maxLag()) {
            set(node, MAX_LAG, fence.maxLag());
        }
    }

    /** Restores the previous settings if the node has this fence. */
    void lift(Node node) {
        Optional<Long> value = node.setting(REPLICAS).filter(this::isOwn);
        if (value.isPresent()) {
            MinReplicas previous = MinReplicas.of(value.get()).lifted();
            if (previous.maxLag() == 0) {
                set(node, MAX_LAG, 0);
            }
            set(node, REPLICAS, previous.toWrite());
        }
    }

    private static Obstacle denied(Node node) {
        return new Obstacle(
                Promoted.FENCE_DENIED,
                "the operator may not stop writes on " + node.name() + "; grant its user +config|get +config|set, or"
                        + " stop all writers yourself and set spec.source.promote: WritesStopped");
    }

    private boolean isOwn(long value) {
        return MinReplicas.of(value).isMigrationFenceOf(owner);
    }

    private static long read(Node node, String directive) throws Obstacle {
        return node.setting(directive).orElseThrow(() -> denied(node));
    }

    private static void set(Node node, String directive, long value) {
        node.jedis().configSet(directive, Long.toString(value));
    }
}
