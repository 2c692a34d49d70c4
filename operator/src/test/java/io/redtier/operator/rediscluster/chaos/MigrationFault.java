package io.redtier.operator.rediscluster.chaos;

/** What can go wrong in {@link MigrationsChaosIT}. {@link MigrationRun} injects the faults. */
enum MigrationFault {
    LinkKilled,
    /** The link breaks, and the copy needs a new snapshot. */
    BacklogOverflowed,
    SourceFrozen,
    /** A client deletes all data, and writes it again. */
    SourceFlushed,
    SourceFailedOver,
    /** A primary restarts with all its data. */
    SourceRestarted,
    /** A primary loses its files, and clients write to the same keys again. */
    SourceRestartedEmpty,
    /** A primary crashes, and loads an older snapshot. */
    SourceRewound,
    RelayKilled,
    RelayPodDeleted,
    RedisKilled,
    RedisPodDeleted,
    OperatorKilled;

    /** Returns whether the fault can be injected before the promotion of such a source. */
    boolean appliesTo(MigrationSetup.Source source) {
        return switch (this) {
            case SourceFailedOver -> source.mode() != Mode.Standalone;
            case SourceRewound -> !source.appendOnly();
            case OperatorKilled -> false;
            default -> true;
        };
    }

    /** Returns whether the source loses data that the copy has. */
    boolean losesData() {
        return this == SourceRestartedEmpty || this == SourceRewound;
    }

    /** Returns whether another process becomes the primary, so that the relay may ask for an approval. */
    boolean replacesPrimary() {
        return losesData() || this == SourceRestarted || this == SourceFailedOver;
    }
}
