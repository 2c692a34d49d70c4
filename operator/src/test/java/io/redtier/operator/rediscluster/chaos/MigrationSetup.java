package io.redtier.operator.rediscluster.chaos;

import io.redtier.testredis.ServerLine;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/**
 * The choices of one seed of {@link MigrationsChaosIT}. A server that is not installed is replaced by Redis 7.0.
 *
 * @param faults are injected one after the other while the copy follows
 * @param lastFault is injected during the promotion
 * @param keepsCopy whether the user answers a loss of data on the source with a forced promotion, and not an approval
 */
record MigrationSetup(
        int seed,
        Source source,
        Copy copy,
        List<MigrationFault> faults,
        Optional<MigrationFault> lastFault,
        boolean keepsCopy) {

    /**
     * @param slotWidth how many consecutive slots belong to one shard
     * @param compact whether large hashes are kept in listpacks, so that they need several times the memory on the copy
     */
    record Source(
            ServerLine server,
            Mode mode,
            int slotWidth,
            boolean appendOnly,
            boolean evicts,
            boolean compact,
            boolean diskless,
            boolean allowsConfig) {}

    record Copy(ServerLine server, Mode mode, boolean persistent, boolean evicts) {}

    static MigrationSetup of(int seed) {
        // The first values of Random hardly differ between small seeds.
        Random random = new Random(new SplittableRandom(seed).nextLong());
        Mode mode = pick(random, Mode.Standalone, Mode.Standalone, Mode.Sentinel, Mode.Cluster);
        Source source = new Source(
                server(random),
                mode,
                pick(random, 1, 4, 5462),
                random.nextBoolean(),
                random.nextInt(4) == 0,
                random.nextInt(6) == 0 && mode != Mode.Cluster,
                random.nextBoolean(),
                random.nextInt(6) > 0);
        ServerLine other = server(random);
        boolean defaults = random.nextInt(4) == 0;
        Copy copy = new Copy(
                random.nextInt(3) == 0 ? other : source.server(),
                mode == Mode.Cluster ? mode : random.nextInt(6) == 0 ? Mode.Sentinel : Mode.Standalone,
                !defaults && source.appendOnly(),
                defaults || source.evicts());
        List<MigrationFault> possible = new ArrayList<>(Stream.of(MigrationFault.values())
                .filter(fault -> fault.appliesTo(source))
                .toList());
        Collections.shuffle(possible, random);
        List<MigrationFault> faults = List.copyOf(possible.subList(0, 1 + random.nextInt(3)));
        // A restart of the operator delays all concurrent seeds, so it is rare.
        Optional<MigrationFault> last = random.nextInt(16) == 0
                ? Optional.of(MigrationFault.OperatorKilled)
                : Optional.of(pick(
                                random,
                                MigrationFault.LinkKilled,
                                MigrationFault.BacklogOverflowed,
                                MigrationFault.RelayKilled,
                                MigrationFault.SourceFrozen))
                        .filter(any -> random.nextBoolean());
        return new MigrationSetup(seed, source, copy, faults, last, random.nextInt(3) == 0);
    }

    private static ServerLine server(Random random) {
        ServerLine server = pick(random, ServerLine.REDIS_7_0, ServerLine.REDIS_8_0, ServerLine.VALKEY_8_0);
        return server.isHere() ? server : ServerLine.REDIS_7_0;
    }

    @SafeVarargs
    private static <T> T pick(Random random, T... choices) {
        return choices[random.nextInt(choices.length)];
    }

    /** Returns whether the copy's server can load the snapshots of the source, and run its commands. */
    boolean isCompatible() {
        return source.server() == copy.server()
                || source.server() == ServerLine.REDIS_7_0
                || copy.server() == ServerLine.REDIS_8_0;
    }

    /** Returns whether the copy can hold the data, and keeps it as well as the source does. */
    boolean isAdequate() {
        return !source.compact() && (source.evicts() || !copy.evicts()) && (copy.persistent() || !source.appendOnly());
    }
}
