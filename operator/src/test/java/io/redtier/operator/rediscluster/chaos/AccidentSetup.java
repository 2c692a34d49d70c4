package io.redtier.operator.rediscluster.chaos;

/**
 * The RedisCluster on which one seed of {@link AccidentsChaosIT} runs. On the embedded cluster, a pod can have either a network
 * that can be partitioned or a volume that can be filled.
 */
record AccidentSetup(Mode mode, boolean persistent, boolean partitionable) {

    /** The first memory limit, in MiB. */
    static final int FIRST_LIMIT = 256;

    private static final AccidentSetup[] ALL = {
        new AccidentSetup(Mode.Sentinel, true, false),
        new AccidentSetup(Mode.Cluster, true, true),
        new AccidentSetup(Mode.Sentinel, true, true),
        new AccidentSetup(Mode.Standalone, true, false),
        new AccidentSetup(Mode.Cluster, true, false),
        new AccidentSetup(Mode.Sentinel, false, true),
        new AccidentSetup(Mode.Cluster, false, true),
    };

    static AccidentSetup of(int seed) {
        return ALL[Math.floorMod(seed - 1, ALL.length)];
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
                + "config: {" + (lazyFree ? "lazyfree-lazy-eviction: \"yes\", " : "")
                + (mode == Mode.Standalone ? "appendfsync: always" : "timeout: \"0\"") + "}\n"
                + "podTemplate: {metadata: {annotations: {example.com/revision: \"" + revision + "\"}}}\n"
                + "resources: {" + resources + "}\n";
    }

    String firstSpec() {
        return spec(0, 0, "limits: {memory: " + FIRST_LIMIT + "Mi}", false);
    }
}
