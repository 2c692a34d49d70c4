package io.redtier.operator.rediscluster.sentinel.accidents;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.operator.rediscluster.replacement.PlannedChanges;
import io.redtier.operator.rediscluster.scripts.Shell;
import io.redtier.testredis.ImageTools;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/**
 * Random sequences of faults and user actions in Sentinel and Standalone mode, while clients write on every side.
 *
 * <ul>
 *   <li>While a copy survives, a write that all replicas confirmed is lost only if an approval said so. An approved
 *       election is final. Discarded writes are reported.
 *   <li>Without an approval, a fault loses the writes of at most 20 s, except in the partitions that the manual names. A
 *       write that one replica confirmed survives if that replica can be promoted. A planned restart loses no write.
 *   <li>An update that makes no progress is reported within the progress deadline.
 *   <li>The RedisCluster becomes healthy, at the latest after an approval that the status offers.
 *   <li>Writes resume within five minutes if one Redis pod runs, also after a staggered shutdown and while other pods stay
 *       away: automatically with {@code spec.autoRecovery}, and otherwise after an approval that the status offers.
 *   <li>The operator grants nothing while only the operator is cut off from a serving primary.
 *   <li>Ready does not stay True while clients on the operator's side cannot write.
 *   <li>Drains and planned changes lose no write, and finish; see {@link PlannedChanges}.
 *   <li>On Linux: the shipped pod scripts make the same decision as their models, for every observation.
 * </ul>
 *
 * <p>{@code -Daccidents.seeds=N} runs the first N seeds. {@code -Daccidents.seed=S} runs one and shows its sequence.
 */
class SentinelAccidentsTest {

    @TempDir
    Path directory;

    @Test
    void randomAccidentsKeepTheInvariants() {
        runSeeds(Accidents::run);
    }

    @Test
    void writesResumeAutomaticallyWithAutoRecovery() {
        runSeeds(accidents -> accidents.runOutage(true));
    }

    @Test
    void writesResumeAtTheLatestAfterAnOfferedApproval() {
        runSeeds(accidents -> accidents.runOutage(false));
    }

    @Test
    void nothingIsGrantedWhileOnlyTheOperatorIsCutOff() {
        runSeeds(Accidents::runWithOperatorCutOff);
    }

    @Test
    void aSentinelThatWasCutOffAloneUndoesNoFailover() {
        runSeeds(Accidents::runWithLoneSentinel);
    }

    @Test
    void aPrimaryThatHungWithAReplicaUndoesNoFailover() {
        runSeeds(Accidents::runWithHangingPair);
    }

    @Test
    void drainsAndPlannedChangesLoseNoWriteAndFinish() {
        runSeeds(accidents -> accidents.runPlannedChanges(false));
    }

    @Test
    void restartsThatIgnoreTheBudgetsLoseTheDataDuringADrain() {
        assertThat(PlannedChanges.someSeedLosesAShard(seed -> new Accidents(seed).runPlannedChanges(true)))
                .isTrue();
    }

    private void runSeeds(Consumer<Accidents> scenario) {
        Long only = Long.getLong("accidents.seed");
        if (only != null) {
            run(only, scenario);
            return;
        }
        Map<String, List<Long>> seedsByViolation = new TreeMap<>();
        LongStream.rangeClosed(1, Long.getLong("accidents.seeds", 100)).forEach(seed -> {
            try {
                run(seed, scenario);
            } catch (AssertionError e) {
                String violation = e.getMessage().split("[\n:{]", 2)[0];
                if (seedsByViolation.getOrDefault(violation, List.of()).size() < 3) {
                    System.out.println("Seed " + seed + ": " + e.getMessage());
                }
                seedsByViolation
                        .computeIfAbsent(violation, any -> new ArrayList<>())
                        .add(seed);
            }
        });
        assertThat(seedsByViolation.entrySet())
                .withFailMessage(() -> "Repeat one of these seeds with -Daccidents.seed:\n"
                        + String.join(
                                "\n",
                                seedsByViolation.entrySet().stream()
                                        .map(Object::toString)
                                        .toList()))
                .isEmpty();
    }

    private void run(long seed, Consumer<Accidents> scenario) {
        Accidents accidents = new Accidents(seed);
        scenario.accept(accidents);
        if (OS.LINUX.isCurrentOs()) {
            accidents.decisions().assertSameIn(new Shell(ImageTools.SYSTEM, directory));
        }
    }
}
