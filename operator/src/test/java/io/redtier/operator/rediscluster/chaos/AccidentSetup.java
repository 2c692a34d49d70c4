package io.redtier.operator.rediscluster.chaos;

/**
 * The RedisCluster on which one seed of {@link AccidentsChaosIT} runs. On the embedded cluster, a pod can have either a network
 * that can be partitioned or a volume that can be filled.
 *
 * @param large whether syncs, rewrites and loads take long, as with gigabytes of data, and clients overwrite keys
 */
record AccidentSetup(Mode mode, boolean persistent, boolean partitionable, boolean large) {

    /** From this seed on, the data is large. Odd seeds use Sentinel mode, and even seeds Cluster mode. */
    static final int FIRST_LARGE_SEED = 101;

    private static final int KEYS_PER_SHARD = 3000;

    /**
     * A snapshot or a rewrite takes 15 s. A load takes 3 s, plus 1 ms for each command in the append-only file, and Redis answers
     * meanwhile. Replicas that restart together share one snapshot.
     */
    private static final String DELAYS = "rdb-key-save-delay: \"5000\", key-load-delay: \"1000\","
            + " loading-process-events-interval-bytes: \"1024\", repl-diskless-sync-delay: \"3\", ";

    /** The first memory limit, in MiB. */
    static final int FIRST_LIMIT = 256;

    private static final AccidentSetup[] ALL = {
        new AccidentSetup(Mode.Sentinel, true, false, false),
        new AccidentSetup(Mode.Cluster, true, true, false),
        new AccidentSetup(Mode.Sentinel, true, true, false),
        new AccidentSetup(Mode.Standalone, true, false, false),
        new AccidentSetup(Mode.Cluster, true, false, false),
        new AccidentSetup(Mode.Sentinel, false, true, false),
        new AccidentSetup(Mode.Cluster, false, true, false),
    };

    static AccidentSetup of(int seed) {
        return seed < FIRST_LARGE_SEED
                ? ALL[Math.floorMod(seed - 1, ALL.length)]
                : new AccidentSetup(seed % 2 == 1 ? Mode.Sentinel : Mode.Cluster, true, (seed - 1) % 4 >= 2, true);
    }

    AccidentKeys keys() {
        return large ? AccidentKeys.OVERWRITTEN : AccidentKeys.GROWING;
    }

    int paddingPerTag() {
        return KEYS_PER_SHARD * shards() / EverySideWriters.TAGS.size();
    }

    boolean hasFillableDisks() {
        return persistent && !partitionable;
    }

    int shards() {
        return mode == Mode.Cluster ? Mode.SHARDS : 1;
    }

    /** A Standalone RedisCluster that gets a replica changes to Sentinel mode. */
    Mode mode(int extraReplicas) {
        return mode == Mode.Standalone && extraReplicas > 0 ? Mode.Sentinel : mode;
    }

    String namespacePrefix(int seed) {
        return (partitionable ? Arena.PARTITIONABLE : "accidents") + "-" + seed;
    }

    /**
     * Returns the spec.
     *
     * @param revision a change restarts all Redis pods
     * @param resources a change resizes them
     * @param lazyFree whether the spec has a directive that needs no restart
     */
    String spec(int extraReplicas, int revision, String resources, boolean lazyFree) {
        String volumes = "persistence: {mode: AppendOnly, size: 20Mi"
                + (hasFillableDisks() ? ", storageClassName: limited" : "") + "}\n";
        Mode current = mode(extraReplicas);
        return current.inMemory(mode.replicas() + extraReplicas - current.replicas())
                + (persistent ? volumes : "")
                + "config: {" + (large ? DELAYS : "") + (lazyFree ? "lazyfree-lazy-eviction: \"yes\", " : "")
                + (mode == Mode.Standalone ? "appendfsync: always" : "timeout: \"0\"") + "}\n"
                + "podTemplate: {metadata: {annotations: {example.com/revision: \"" + revision + "\"}}}\n"
                + "resources: {" + resources + "}\n";
    }

    String firstSpec() {
        return spec(0, 0, "limits: {memory: " + FIRST_LIMIT + "Mi}", false);
    }
}
