package io.redtier.operator.rediscluster.chaos;

/**
 * The RedisCluster on which one seed of {@link AccidentsChaosIT} runs. On the embedded cluster, a pod can have either a network
 * that can be partitioned or a volume that can be filled.
 */
record AccidentSetup(Mode mode, boolean persistent, boolean partitionable) {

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

    String namespacePrefix(int seed) {
        return (partitionable ? Arena.PARTITIONABLE : "accidents") + "-" + seed;
    }

    /** Returns the spec. A change of {@code revision} restarts all Redis pods. */
    String spec(int extraReplicas, int revision) {
        String volumes = "persistence: {mode: AppendOnly, size: 20Mi"
                + (hasFillableDisks() ? ", storageClassName: limited" : "") + "}\n";
        return mode.inMemory(extraReplicas)
                + (persistent ? volumes : "")
                + (mode == Mode.Standalone ? "config: {appendfsync: always}\n" : "")
                + "podTemplate: {metadata: {annotations: {example.com/revision: \"" + revision + "\"}}}\n"
                + "resources: {limits: {memory: " + (256 + revision) + "Mi}}\n";
    }
}
